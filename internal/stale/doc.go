// Package stale has the mark by which a caller asks for the backup of a state machine without a quorum. The
// mark is in the context, because that passes through a program's own wrapper of Backup.
package stale
