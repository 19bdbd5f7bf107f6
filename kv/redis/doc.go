// Package redis serves the Redis protocol (RESP2 and RESP3) over an engine of package kv.
//
//	Implements   the commands of docs/store.md, with the answers and error texts of Redis 7.0
//	Uses         kv.Engine or kv.Transactor, kv.Expiry; github.com/tidwall/redcon, to encode answers
//	Requests     Listen(config), Addr, Stats, Close
//	Indications  answers, on the connection that sent the command
//
// Properties:
//
//	KR1 Order      commands of one connection take effect, and are answered, in their order; after
//	               PAXON.ORDER KEY only those on the same key take effect in their order
//	KR2 As Redis   answers are those of redis-server, byte for byte, except for the departures below
//	KR3 Honest     a change with an unknown outcome is never answered as a success; its error is one that
//	               no client takes for "not carried out", so no client sends the change again
//	KR4 Bounded    a connection holds requests of at most Limits.Request bytes together and one more,
//	               a value each for at most Limits.Pipeline commands or else what one transaction may,
//	               and answers of at most 64 KiB and one of Limits.Answer, whatever its client does;
//	               the answer to EXEC may also have a short answer or an error for each command
//	KR5 No panic   no bytes from a client end the process
//	KR6 Farewell   Close waits until commands in flight have ended and are answered
//	KR7 Whole      a transaction takes effect as one change, or not at all; so does each command on
//	               several keys, or it is refused, unless Config.SplitCommands is set
//	KR8 Closed     with Config.Password, a client that has not given it reaches no key and no other client
//	KR9 Shared     all connections together hold the memory that Limits states, and a fixed amount each;
//	               a short command never waits for memory; a long one waits within Config.Timeout, and is
//	               then refused by OOM; a slow client is closed while others lack its memory or connection
//	KR10 Duplex    a connection reads on while its answers wait; beyond the memory for that, each further
//	               command gets an error, and the connection ends
//
// Every command on one key is linearizable, across all processes. A version stands for one value: if a
// key is deleted and set again, its versions go on rising. docs/store.md is the manual for users. It has
// all commands, their departures from Redis, and advice for client libraries.
//
// # Unknown outcomes
//
// A command that has no answer from a majority within Config.Timeout may still take effect. Clients treat
// some error codes as "not carried out", and send the command again: go-redis does for TRYAGAIN, LOADING,
// READONLY, MASTERDOWN, CLUSTERDOWN and others.
//
//   - A change is therefore answered by UNKNOWN, a code that no client knows.
//   - A read that was sent alone is answered by TRYAGAIN, because repeating it does no harm.
//   - A read within a pipeline is answered by UNKNOWN, because go-redis sends the whole pipeline again.
//
// Clients also send a command again when their own read time-out ends, which is 3 s in most.
// Config.Timeout must be shorter. Commands that arrived behind one without an answer are not begun, and
// their answers say so.
//
// Below this comment, doc.go explains pipelines, transactions and SCAN, and lists the departures from Redis.
// memory.go explains KR9, and backlog.go KR10.
package redis

// # Pipelines
//
// Answers to commands that arrived together are written together. An answer waits for the others for at
// most 100 ms.
//
// Consecutive commands on the same key are in flight together, because no client can see the difference.
// The register makes several changes in one round. If none of the commands changes the key, they share
// one read.
//
// Changes such as APPEND and HSET each make a copy of the value. So many commands on one such value become
// one change of the engine, a run (run.go).
//
// Before a command on another key begins, the ones before it must have ended. Each key is a register of
// its own, and programs rely on the order between keys:
//
//   - After SET x and SET flag, a client that sees the new flag must see the new x. This must hold even if
//     the process crashed between the two.
//   - GET flag and GET x must not return the new flag and the old x.
//
// A kv.Transactor keeps the order between keys by itself. So consecutive commands on any keys are in flight
// together, as the steps of one pipeline. So are transactions, unless the connection watches or tracks keys.
//
// A command with an unknown outcome may still take effect after those that follow it, on other keys.
//
// After PAXON.ORDER KEY, commands take effect as if each key had a connection of its own. They are still
// answered in order. A command with several keys or none, such as PING, takes effect after all commands
// before it, and before all commands after it.
//
// # Transactions
//
// MULTI queues commands, and EXEC carries them out as one change. With a kv.Transactor it may have any keys.
// Otherwise all keys of a transaction, and the key of WATCH, must be the same. A command on another key is
// then refused when it is queued (CROSSSLOT, the error of Redis Cluster), and EXEC does nothing.
//
// # SCAN
//
// A cursor is a place in an order of all keys that is the same at all processes and never changes
// (package kv/registers). So no server keeps state for it. Each SCAN asks a quorum of copies for about
// COUNT keys. It reads a key only if the copies disagree on whether it exists. The cost grows with COUNT
// and with such keys, not with the number of keys in the store. KEYS and FLUSHALL are listings of the same
// kind. So is DBSIZE, unless the engine is a kv.Transactor with a method Count, as that of kv/ordered.
//
// # Departures from Redis
//
//   - FLUSHALL, KEYS and DBSIZE are not atomic. Without a kv.Transactor, MGET, MSET, DEL, UNLINK, EXISTS
//     and TOUCH refuse a second key. With Config.SplitCommands they take each key by itself. A client may
//     then see a part of an MSET. If an MSET fails, a part of it may be done.
//   - Times of day (EXPIREAT, EXAT, EXPIRETIME) go by the clock of the process that gets the command. It
//     turns them into durations, and package kv says how items expire. A change that keeps a TTL writes what
//     remains of it by the clock of that process. A longer TTL is cut to kv.MaxTTL.
//   - There is one database, 0, and its values are strings, hashes and sorted sets. After a refused SELECT,
//     a connection refuses commands on keys until SELECT 0 or RESET. Within MULTI, SELECT is refused at once.
//   - With Config.SplitCommands, the members of a large sorted set are spread over registers (sorted_set.go).
//     Each changes by itself, and a range of them is no snapshot. While the key is being deleted, a read may
//     return members that were deleted before.
//   - WATCH compares versions. For a missing key it also asks a kv.Observer, because the engine forgets the
//     version of a deletion. If that cannot rule out a change, EXEC aborts although the key stayed missing.
//   - KEYS and SCAN delete at most Limits.Pipeline keys whose TTL has passed. They leave out further ones if
//     a kv.ItemLister shows their items, and list them otherwise.
//   - CLIENT TRACKING tells a client to forget each answer at once. Another process may change the key, and
//     this one learns of it late.
//   - An argument that is too long is answered by an error, and the connection continues.
//
// # Why the server is not that of redcon
//
// The reader of redcon.Server (v1.6.4) ends the process on lengths such as $9223372036854775807 or, in
// ReadNextCommand, $-2. It also doubles its buffer for as long as a client leaves a command unfinished.
