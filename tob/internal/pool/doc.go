// Package pool has the two sets of messages that total order broadcast keeps in memory.
//
// A Pool has the messages that wait for their delivery: Received without TO_delivered, in the words of Fig.
// 9. An Entry is a run that waits, with the callbacks of its callers. A Queue is the entries of one client.
//
// A Table stands for TO_delivered. It has one row for each client, and tells duplicates.
//
// A Framer places frames in memory so that most batches need no copy.
package pool
