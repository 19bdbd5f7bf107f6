// Package dirs tells whether a directory is empty, whose it is, and what its file system offers.
//
//	Implements   Contents, Reserved; Owner, CheckOwner, HandOver; Room, Undelegated
//	Used by      whatever needs an empty directory; node/disks, internal/durable and node/memory
package dirs
