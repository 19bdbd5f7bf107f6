// Package output writes the files that users name: backups, traces, pictures, reports and certificates.
//
//	Implements   Write, WriteAll; File, for content that comes later
//	Uses         the file system
//	Used by      every command that writes a file of the user
//
// Properties:
//
//	OU1 Whole     a name has its old content or all of the new one, also after a failure, a crash, or with
//	              several writers; the last writer to finish wins
//	OU2 Linked    a symbolic link stays, and the file that it points to is replaced or made
//	OU3 Streams   a pipe, a device or an open descriptor, such as /dev/stdout, is written to directly
//	OU4 Private   a file never has wider permissions than its mode, the umask and the older file allow,
//	              unless its mode is Exact
//	OU5 In place  WriteAll overwrites a writable file that cannot be replaced, such as a mount point or one
//	              in a read-only directory; OU1 does not hold for it
//
// Assumptions: a rename is atomic. For Write and File, the user may write to the directory of the file. A
// program that is killed leaves a hidden temporary file: see RemoveAbandoned.
//
// Package internal/durable writes the files of a process. Its directory is locked, so they have one writer.
package output
