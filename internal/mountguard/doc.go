// Package mountguard keeps a process from changing a directory that has taken the place of its own.
//
// A process names its files by path. After a late mount, those paths lead into the volume, and the next new
// segment would replace one of the true log. Each start leaves a random token in its directory. The guard is
// a file system that reads the token before each change by path, and refuses if it is that of another start.
//
// The guard wraps no open file, so writes and fsyncs cost nothing more. It misses a directory without a
// readable token, and a mount between its look and the change.
//
// All parts of a process share one guard. The outermost part makes it, and passes it down as the file system
// of the storage. Package storage tells it which tokens to expect.
package mountguard
