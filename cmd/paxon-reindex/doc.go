// Command paxon-reindex migrates the directory of a process whose start has asked for that.
//
//	paxon-reindex DIRECTORY
//
// Releases up to commit 2528be8a have the index of the history in a database of Pebble. A later build makes
// its index from the log. If the log lacks some rows, this program copies them from the database into the
// file saved.rows. It changes no other file. node/released/early.md has the steps.
//
// Pebble's database does not compile with Go 1.28 or later. With such a Go, the program only says how to
// build it.
package main
