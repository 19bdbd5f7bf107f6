// Bank is an example of a Durable machine: accounts in a bbolt database, in a cluster of three processes. The
// state may be larger than memory, and a restart reads no snapshot. In the root of the repository:
//
//	go build -o out/bin/ ./examples/bank
//	for p in 1 2 3; do out/bin/bank examples/bank/node$p.yaml & done
//
//	curl -d 'open ann' 127.0.0.1:7511/commands              # {"result":"0"}
//	curl -d 'open bob' 127.0.0.1:7511/commands              # {"result":"0"}
//	curl -d 'deposit ann 20' 127.0.0.1:7512/commands        # {"result":"20"}
//	curl -d 'transfer ann bob 15' 127.0.0.1:7513/commands   # {"result":"5"}
//	curl -d 'transfer ann bob 15' 127.0.0.1:7511/commands   # {"result":"refused: the balance is below …"}
//	curl 127.0.0.1:7512/accounts/bob                        # {"balance":15,"frozen":false}
//
// The other commands are "balance NAME", "freeze NAME" and "thaw NAME". A frozen account pays nothing.
// A result is the balance of the first account, or says why the command had no effect. The GET is a
// linearizable read, and shows a balance of 0 for an unknown name.
//
// A command without an answer may have taken effect. A ticket makes its retry safe, as in the example locks:
//
//	T=$(curl -s -X POST 127.0.0.1:7511/sessions | jq -r .ticket)
//	curl -d 'deposit bob 1' "127.0.0.1:7511/commands?ticket=$T"   # {"result":"16","ticket":"…"}
//	curl -d 'deposit bob 1' "127.0.0.1:7512/commands?ticket=$T"   # The same answer, and no second deposit.
//
// Any one process may be down. Process 1 has its database in out/bank/1.db, beside its data directory
// out/bank/1. To discard its state, stop it, and delete both that file and the folder out/bank/1/machine.
//
// # Status and backups
//
// The same address serves the operator, with the metrics at /metrics:
//
//	paxon status --to http://127.0.0.1:7511
//	paxon backup --to http://127.0.0.1:7511 bank.backup   # Without a majority, add --stale.
//
// A restore founds a new cluster. Stop all processes, and move out/bank away, with its databases. Set the
// key cluster in the three files to the name that the backup has printed.
// This command prepares the directories, and then the processes start as above:
//
//	for p in 1 2 3; do paxon restore --config examples/bank/node$p.yaml bank.backup; done
//
// # To write your own
//
// Copy this folder and examples/internal into your module. "A state on disk" in docs/machines.md has the
// commands. These files have the machine and its tests:
//
//	bank.go             Open, ApplyAll and Sync
//	database.go         the transaction that many batches share
//	image.go            Snapshot and Restore
//	command.go          the commands, and their limits
//	ledger.go           the accounts within one transaction
//	bank_test.go        CheckMachine and Simulate
//	database_test.go    what a crash keeps, and what follows a failed write
//	released_test.go    the files of an earlier build, which you replace with your own
//	main_long_test.go   real processes, which are killed under writes
//
// These rules make the machine Durable:
//
//   - ApplyAll stores the effects and the mark in one atomic write.
//   - A command reads through that write, so it sees the earlier commands of its batch.
//   - Many batches share one transaction, because each commit waits for the disk.
//   - Each read goes through that transaction, and fails once a failure has undone it.
//   - Open returns the last mark that has survived. The replica applies all later commands again.
//   - Open and Restore each fill all that the machine keeps in memory. This one keeps nothing there.
//   - Sync makes all earlier writes durable. The replica may then drop their history.
//
// Assumptions: the disk of the database has room for a temporary copy of the accounts, for each snapshot that
// is being written. The system is Unix, where a folder can be synced and an open file removed.
package main
