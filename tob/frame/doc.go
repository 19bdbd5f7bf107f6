// Package frame has the messages of total order broadcast, as values and as bytes. Package tob has aliases
// for the names that applications use. The other names are for code that takes batches apart.
//
// The words, from small to large:
//
//	message   what a client broadcasts: a client, a sequence and a payload    Broadcast
//	run       messages of one client with consecutive sequences               Run
//	frame     a run as bytes, made once by the process that broadcasts it     AppendRun, ParseRun
//	batch     frames in a row: the value that an instance decides             Scan, ScanRuns, Noop
//	position  where a message was delivered: instance and offset              Position
//	outcome   what the caller of a broadcast hears                            Outcome, Done
//
// Histories and registers store batches, so these bytes never change. The files frame.go, batch.go and
// signed.go show them.
package frame
