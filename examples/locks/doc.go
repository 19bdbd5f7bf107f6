// Locks is a lock service with fencing numbers, in a cluster of three processes. In the root of the
// repository:
//
//	go build -o out/bin/ ./examples/locks
//	for p in 1 2 3; do out/bin/locks examples/locks/node$p.yaml & done
//
//	T=$(curl -s -X POST 127.0.0.1:7411/sessions | jq -r .ticket)
//	curl -d ticket=$T -d owner=ann 127.0.0.1:7411/locks/printer/acquire
//	# {"lock":{"owner":"ann","fence":1,"version":1},"ticket":"…"}
//
//	# The same request at another process has the same answer, and no second effect.
//	T=$(curl -s -d ticket=$T -d owner=ann 127.0.0.1:7412/locks/printer/acquire | jq -r .ticket)
//	T=$(curl -s -d ticket=$T -d fence=1 127.0.0.1:7413/locks/printer/renew | jq -r .ticket)
//	curl 127.0.0.1:7411/locks/printer
//	# {"owner":"ann","fence":1,"version":2}
//	curl -d ticket=$T -d fence=1 127.0.0.1:7412/locks/printer/release
//
// An answer with the field "refused" has changed nothing, and shows the lock as it is.
//
// # Tickets
//
// A ticket stands for one request, and its answer has the ticket for the next one. After status 503 or 504,
// or without an answer, a client sends the same request with the same ticket to any process. After status
// 409 or 410 the ticket is spent: the client reads the lock, and opens a new session.
//
// # Dead holders
//
// Apply must not read a clock, so a lock never expires. Instead its holder renews it, say every second, which
// raises its version. A client that has seen one version for long enough, by its own clock, takes over:
//
//	B=$(curl -s -X POST 127.0.0.1:7411/sessions | jq -r .ticket)
//	curl -d ticket=$B -d owner=bob -d version=2 127.0.0.1:7411/locks/printer/acquire
//
// The request is refused if the holder has renewed meanwhile, or another client was faster.
//
// The old holder may only have been slow. So a holder shows its fencing number to the resource that the lock
// protects. The resource refuses a number below the highest that it has seen.
//
// # Status and backups
//
// The same address serves the operator, with the metrics at /metrics:
//
//	paxon status --to http://127.0.0.1:7411
//	paxon backup --to http://127.0.0.1:7411 locks.backup   # Without a majority, add --stale.
//
// A restore founds a new cluster. Stop all processes, and move out/locks away. Set the key cluster in the
// three files to the name that the backup has printed.
// This command prepares the directories, and then the processes start as above:
//
//	for p in 1 2 3; do paxon restore --config examples/locks/node$p.yaml locks.backup; done
//
// The backup lacks later acquisitions, so stop the old holders. The new cluster continues above their fencing
// numbers, by machine.Command.Floor, so the resources need no reset.
//
// # Properties
//
//	LK1 Once       a request takes effect at most once, and has one answer at all processes
//	LK2 Fenced     each acquisition has a higher fencing number than all before it
//	LK3 Exclusive  a lock has one holder, until its release or a takeover that names its current version
package main
