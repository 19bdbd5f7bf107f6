// Package store is etcd's data model as a replicated state machine: keys with revisions, transactions,
// compaction and leases. It knows no network, no clock and no goroutine.
//
//	Implements   machine.Machine, by Store
//	Uses         the messages and errors of etcd's v3 API; B-trees that are copied on write
//	Requests     as commands: Encode, and DecodeResult for the answer
//	             as reads: Range, ReadTxn, Changes, TimeToLive, Leases, Overdue, ClientURLs
//	Indications  Observer
//
// Properties:
//
//	ES1 As etcd     a request gets the response or the error that etcd 3.7 gives in the same state
//	ES2 Atomic      all writes of a command have one new revision; a command with an error changes nothing
//	ES3 Total       Apply survives any bytes
//	ES4 Captured    Snapshot copies no key, and equal states give equal images
//	ES5 Bounded     once it is Swept, the store holds only what the revisions from Compacted on need
//	ES6 Not early   a lease expires only if its TTL has passed since its last renewal, by the agreed time
//
// The index (keys.go) has the versions of each key, for reads. The log (log.go) has the same versions in the
// order of their revisions, for watches and compaction.
package store
