// Package machine replicates the state of a program. The program writes a Machine, and opens a Replica of it
// at each process. The Example in example_test.go is a whole program. docs/machines.md and docs/terms.md
// are the manual. A call shares no memory with its caller, except where docs/ownership.md says so.
//
//	Implements   a replicated state machine on any variant
//	Uses         node; machine/state, machine/replica, machine/survey, machine/image
//	Requests     Open, Do, Submit, Session, Resume; Lead, AsLeader; Read, View, Wait; Truncate, Backup,
//	             Begin; RewindTime, Status, Close; Follow, for a machine on the messages of a plain
//	             broadcast; SalvageBackup, for a stopped process
//	Helpers      StructImage and RestoreStruct, for a state that is a struct; MapImage and RestoreMap
//	Indications  the methods of the Machine
//
// Properties:
//
//	SM1 Same     replicas that have applied the same instances have the same state, results and sum
//	SM2 Once     a command takes effect at most once, and all its retries get one result
//	SM3 Latest   a Read sees every command that was acknowledged before it began
//	SM4 Image    a replica that is restored from an image equals one that has applied the history
//	SM5 Alone    a process that is down makes no other one grow
//	SM6 Fenced   a term has one holder, which sees all commands before the term; no command of a term is
//	             applied after a later term has begun
//	SM7 Agreed   a command has the same time and version at all replicas, and neither goes back; a version
//	             comes into force only once all replicas have had it; no older machine gets its commands;
//	             only RewindTime sets the time back
//	SM8 Working  while a majority serves and calls Lead, some job's commands are applied, also at its own
//	             replica; a replica that lags takes no term from a candidate that does not
//
// Assumptions: those of the variant, and a deterministic machine. If the variant has liars, the properties
// hold for correct replicas, and the images must be deterministic too. SM8 assumes that no liar claims terms.
//
// The event loop never calls the machine. One goroutine, the applier, reads the history and applies it.
// Snapshots, here called images, are written, sent and restored on further goroutines.
package machine
