//go:build unix && !linux

package durable

// lockRecord does nothing: here, flock also excludes programs that lock the file by F_SETLK.
func lockRecord(uintptr) error { return nil }
