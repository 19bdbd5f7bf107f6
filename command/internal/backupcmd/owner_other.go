//go:build !unix

package backupcmd

// handOver does nothing, because new files inherit their rights from the directory here.
func handOver(string) error { return nil }
