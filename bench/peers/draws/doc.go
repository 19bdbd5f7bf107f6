// Package draws has only tests. They draw command lines of paxon bench from seeds, run them, and hold the
// results to the identities of package bench/internal/identities. They are in this module because they need
// the other systems.
//
//	go test -C bench/peers -tags long ./draws -first 100 -draws 100
//
// The flags -paxon and -peers name programs to test instead of those of this clone.
package draws
