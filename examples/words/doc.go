// Words counts how often each word was said, in a cluster of three processes. It is the program of
// docs/machines.md with an HTTP server. In the root of the repository:
//
//	go build -o out/bin/ ./examples/words
//	for p in 1 2 3; do out/bin/words examples/words/node$p.yaml & done
//
//	curl -d hello 127.0.0.1:7311/words       # 1
//	curl -d hello 127.0.0.1:7312/words       # 2
//	curl 127.0.0.1:7313/words                # {"hello":2}, a linearizable read
//	curl -X POST 127.0.0.1:7311/truncate     # writes a snapshot and drops the history
//	curl 127.0.0.1:7311/status
//
// Any one process may be down. It catches up at its next start, by a snapshot if the history is gone. It
// also does so after the loss of its state, which is the folder out/words/1/machine for process 1. The rest
// of out/words/1 holds its promises, and must stay.
//
// A word without an answer may have been counted. The example locks shows how a client finds out.
//
// This test keeps a process away for 1 GB of history, with the default limits:
//
//	go test -tags long ./examples/words -run Away -v -history 1000000000
//
// # Status and backups
//
// The same address serves the operator, with the metrics at /metrics:
//
//	paxon status --to http://127.0.0.1:7311
//	paxon backup --to http://127.0.0.1:7311 words.backup   # Without a majority, add --stale.
//
// A restore founds a new cluster. Stop all processes, and move out/words away. Set the key cluster in the
// three files to the name that the backup has printed.
// This command prepares the directories, and then the processes start as above:
//
//	for p in 1 2 3; do paxon restore --config examples/words/node$p.yaml words.backup; done
package main
