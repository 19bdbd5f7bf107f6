// Package owner says which process a folder or a database belongs to. An operator may mount or copy each of
// them apart from the directory of the process, so the identity of that directory does not cover them.
//
//	Implements   Owner as one line of text; Read and Claim, for the file owner in a folder
//	Used by      node/storage for the log and the history; machine for the images and the marks
//
// The file has that line, and its checksum as a second one. Earlier builds ignore the file.
package owner
