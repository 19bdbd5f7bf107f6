// Scheduler runs tasks when they are due. Any process takes a task, and one process at a time runs them. To
// run a task is to write a line into a ledger, which stands for a database outside of the cluster. In the
// root of the repository:
//
//	go build -o out/bin/ ./examples/scheduler
//	S=out/bin/scheduler
//	$S ledger 127.0.0.1:7440 &
//	$S -version 1 -name a -listen 127.0.0.1:7441 -auto-init & A=$!
//	$S -version 1 -name b -listen 127.0.0.1:7442 -join 127.0.0.1:7441 & B=$!
//	$S -version 1 -name c -listen 127.0.0.1:7443 -join 127.0.0.1:7441 & C=$!
//	sleep 3
//
//	curl -X PUT '127.0.0.1:7442/tasks/tea?after=1s'
//	# A second later the ledger prints: fence 1: a ran tea due 2026-…
//	curl 127.0.0.1:7443/tasks
//
// Each process has one port: for its peers, its clients and its operator. Beyond loopback, that port needs
// -secret and -token-file, or -trusted-network: see docs/security.md. The data are in out/scheduler.
// The flag -auto-init is for a trial only: if the founder's directory is lost, an empty cluster begins.
// Without it, a new founder waits until you run "paxon init --to http://ADDRESS" once.
//
//	go run ./cmd/paxon members list --to http://127.0.0.1:7442
//
// # A crash, and an upgrade
//
// Version 2 adds tasks that repeat. The flag -version stands for the two builds of a real program. The
// cluster refuses such a task until its last process is upgraded:
//
//	kill -9 $A; sleep 2; $S -name a -listen 127.0.0.1:7441 &
//	kill -9 $B; sleep 2; $S -name b -listen 127.0.0.1:7442 -join 127.0.0.1:7441 &
//	curl -X PUT '127.0.0.1:7441/tasks/pulse?every=1s'    # Refused.
//	kill -9 $C; sleep 2; $S -name c -listen 127.0.0.1:7443 -join 127.0.0.1:7441 &
//	sleep 2
//	curl -X PUT '127.0.0.1:7441/tasks/pulse?every=1s'    # The ledger prints it with a higher fence.
//	sleep 3
//	curl -X DELETE 127.0.0.1:7443/tasks/pulse
//	kill $(jobs -p)
//
// After status 503, or without an answer, a client repeats its request at any process. A task keeps its name
// until it is deleted, so the repetition adds no second one.
//
// # Status and backups
//
// The metrics are at /metrics. The other routes of the operator serve these commands:
//
//	paxon status --to http://127.0.0.1:7441
//	paxon backup --to http://127.0.0.1:7441 tasks.backup   # Without a majority, add --stale.
//
// A restore founds a new cluster. Stop all processes, and move out/scheduler away. The founder needs the
// name that the backup has printed, at each start:
//
//	paxon restore --dir out/scheduler/a --cluster NAME tasks.backup
//	$S -name a -cluster NAME -listen 127.0.0.1:7441 &
//
// If its first start has failed for lack of that name, delete its directory and restore it again. The others
// join as above. Each run that has ended after the backup is repeated.
//
// # Why each run is recorded once
//
// The job marks a task as running, writes to the ledger, and marks the task as done. It may fail between any
// two of these steps.
//
//   - The next job gets the running task first, so none is lost.
//   - The ledger skips a repetition of its last line, which is the only one that can be repeated.
//   - The ledger refuses a fencing number below its highest, so an earlier job's late write has no effect.
//   - The replicas skip the commands of an earlier term, so a late "done" ends no other task.
//
// Read schedule.go (the machine), job.go and ledger.go, then recurring.go (version 2) and main.go.
//
// # Properties
//
//	SC1 Once    each due run of a task that is not deleted is recorded, and no run is recorded twice
//	SC2 Fenced  the fencing numbers in the ledger never fall, and each belongs to one process
package main
