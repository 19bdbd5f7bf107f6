// Package released has directories that released builds of Paxon have written. Its tests open them: a
// build must read everything that a released one has written, and go on from there.
//
//	dir := released.Unpack(t, "broadcast")  // a copy of the directories, for one test
//
//	broadcast   p1 to p3 of fall+spring, with limits so small that there are checkpoints
//	shared      p1 to p3 of summer, and its disks a to c
//	store       p1 to p3 of "paxon kv node"
//	edited      p4, which has replaced the founders; it has configurations of format 1
//	byzantine, byzantine+fall   1, 2 and 4 after "paxon cluster --liar 3", with their keys; proven.Format 1
//
// p1 was stopped, and the others were killed. The versions of the formats are:
//
//	released         storage.FormatVersion   disk.json   caspaxos.Format
//	commit bdddd68   2                       1           1
//
// The tests also hold the fingerprints of the released messages and records. Only with these can processes
// be upgraded one after the other. testdata/tags.txt has the tag of every message. With the build tag
// upgrade, a test builds earlier commits and upgrades running clusters: see docs/upgrade.md.
//
// The script write makes the directories anew with any build: node/released/write PAXON.
package released
