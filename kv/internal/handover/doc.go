// Package handover copies the remaining lifetimes of keys between the processes of a store, and from one
// start of a process to the next. It is the same for all engines.
//
//	Uses       kv.Expiry; streams to the peers
//	Requests   Run, Keep, Clocks; Server.Offer, Server.Serve
//
// A process asks each peer at its start, after each new connection, and every 10 s. The last covers items
// that it has seen late. A long transfer makes that pause longer, so that transfers take 1 % of the time.
// After a failure the pause doubles, up to 5 minutes.
//
// For the case that all processes stop, each also saves its lifetimes in its directory: as often, and at its
// stop. The file "lifetimes" has all of them. Most saves only append a record to "lifetimes.journal", with
// the lifetimes that are new and the time that has passed. So a process writes in proportion to its changes.
//
// Neither file has a time of day, so an old, damaged or missing one ends no key early. The time since the
// last save counts by the dates of the values, for which Clocks tells the time.
//
// # Format 1
//
//	request    header, filled with zeros to 64 bytes
//	answer     header, entries, the byte 0
//	file       answer, its CRC-32 (IEEE)
//	journal    "LIFETIMES-JOURNAL", format (1), the CRC-32 of the file that it continues, records
//	record     answer, nanoseconds since the end of the answer before (8), the CRC-32 of both
//	header     "LIFETIMES", format (1)
//	entry      the byte 1, version (8), ID (8), nanoseconds left (8), length of the key (4), key
//
// Integers are big-endian. The request is longer than a FETCH of package machine/image, so that a replica
// that expects one rejects it at once.
package handover
