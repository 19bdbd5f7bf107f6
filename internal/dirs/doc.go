// Package dirs tells whether a directory is empty, and whose it is.
//
//	Implements   Contents, Reserved; Owner, CheckOwner
//	Used by      whatever needs an empty directory; node/disks and node/memory
package dirs
