//go:build !unix

package durable

const locks = false

// Lock does nothing: this system cannot lock a file that is open already.
func Lock(uintptr) error { return nil }
