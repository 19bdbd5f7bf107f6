// Package store is etcd's data model as a replicated state machine: keys with revisions, transactions,
// compaction and leases. It knows no network, no clock and no goroutine.
//
//	Implements   machine.Machine, by Store
//	Uses         the messages and errors of etcd's v3 API; B-trees that are copied on write
//	Requests     as commands: Encode and Within, and DecodeResult for the answer
//	             as reads: Range, ReadTxn, Admit, Changes, TimeToLive, Leases, Overdue, ClientURLs
//	Indications  Observer
//
// Properties:
//
//	ES1 As etcd     within the limits, a request gets the response or the error that etcd 3.7 gives
//	ES2 Atomic      all writes of a command have one new revision; an error changes nothing, but for ES8
//	ES3 Total       Apply survives any bytes
//	ES4 Captured    Snapshot copies no key, and equal states give equal images
//	ES5 Bounded     once it is Swept, the store holds only what the revisions from Compacted on need
//	ES6 Not early   a lease expires only if its TTL has passed since its last renewal, by the agreed time
//	ES7 Limited     from Version on, a command with too large a response or too much work is refused
//	ES8 Abridged    before Version, such a command has its effect, and a large response becomes an error
//
// The index (keys.go) has the versions of each key, for reads. The log (log.go) has the same versions in the
// order of their revisions, for watches and compaction.
package store
