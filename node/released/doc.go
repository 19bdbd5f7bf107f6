// Package released has directories that released builds of Paxon have written. Its tests open them: a
// build must read everything that a released one has written, and go on from there.
//
//	dir := released.Unpack(t, "broadcast")  // a copy of the directories, for one test
//
// Commit bdddd68 has written:
//
//	broadcast   p1 to p3 of fall+spring, with limits so small that there are checkpoints
//	shared      p1 to p3 of summer, and its disks a to c
//	store       p1 to p3 of "paxon kv node"
//	gap         a storage whose log lacks the index record of 100 batches, which only its database has
//
// These have the formats of commit 3c37db8e:
//
//	edited        p4, which has replaced the founders
//	fenced        as shared, after blocks were dropped that p3 lacks
//	restored      a backup, and p1 to p3 of the cluster that has continued it
//	family        what "paxon cluster" leaves of each variant whose seasons store records of their own
//	registers, ordered   p4 of that engine, which has replaced the founders; all types of value; a backup
//	generalized   the same keys at p1 to p3 of that engine, and a backup
//	byzantine, byzantine+fall   1, 2 and 4 after "paxon cluster --liar 3", with their keys
//
// Commit f52f1456 has written:
//
//	joined      p1 to p3 with names, p4 that has joined as a member, and the spare p5
//	machines    p1 to p3 of a machine with MapImage, and of a Durable one: terms, time, a rise; backups
//	commuting   p1 to p3 of the engine generalized, with snapshots and a truncated history
//	etcd        the only process of examples/etcd, with a snapshot; a test of that module opens it
//
// Commit 61266683 has written:
//
//	rewound    the two clusters of machines, with owners; the history sets the agreed time back
//	diverged   p1, which is barred because its order differs, and p2 and p3 with their digests
//	family2    as family, for mencius and raft
//	filled     p1 to p3 of a broadcast, which have stopped on full disks of 24 MiB
//	etcd2      as etcd, at version 2; a command in the history has too little room for its response
//
// Commit bda10feb has written:
//
//	reserve   p1, which has filled its disk, and then the part of the reserve that full.json releases
//
// Commit ca14b2e5 has written:
//
//	amended   p1 to p3 in format 3: an election has stored new rounds for long values
//	founded   as store, with the record of the founding at each process
//
// Commit f1a11961 has written:
//
//	bound   as founded, with the founders in agreed.json
//
// Commit d5ff12a3 has written these, with log/token. Both continue a backup in the archive machines:
//
//	lineage   p4, which has replaced the founder, and knows the backup only from lineage.json
//	claimed   p1 and p2 of summer, and its disks a to c with origin/; the founder p3 has never run
//
// These have format 1 of the rows, which follows the database of commit 2528be8a:
//
//	rows    as broadcast, with so many instances that history/ has a file of rows
//	saved   gap after paxon-reindex, and without history/: saved.rows has the only copy of those rows
//
// Commit 6e84e804 has written these. They have no new format, but all files that its processes keep:
//
//	broadcast2             as broadcast
//	registers2, ordered2   p1 to p3 of that engine, with the keys of store
//
// Commit 563d37ee has written these, with charter.json and format 1 of starts.json:
//
//	broadcast3             as broadcast
//	registers3, ordered3   as registers2 and ordered2; p1 has saved its lifetimes
//	pledged                p1 to p3 in format 4: the history needs the second rule for a full table
//
// Commit c6768a04 has written:
//
//	structs     p1 to p3 of a machine with StructImage on summer, its disks a to c, and a backup
//	journaled   as ordered2; only lifetimes.journal has the lifetime of the key late
//	segments    shared memory that p5 has used, and claimed for a backup; its headers name no boot
//
// Commit 78369956 has written:
//
//	twice      p1 to p3 of a broadcast after its second restore, and a backup of theirs in format 2
//	floored    p1 to p3 of a restored store of ordered, with a floor, and origin.json in format 2
//	ordered4   as ordered2; its commands have deadlines
//
// Most processes were killed. README.md lists the formats, and the fixtures of other packages.
//
// The tests also hold the fingerprints of the released messages and records. Only with these can processes
// be upgraded one after the other. testdata/tags.txt has the tag of every message. With the build tag
// upgrade, tests build the last release and upgrade running clusters: see docs/testing.md.
//
// The script write makes an archive, except the Byzantine ones: node/released/write PAXON NAME. The archive
// of a released build never changes.
package released
