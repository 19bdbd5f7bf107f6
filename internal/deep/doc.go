// Package deep copies data where it crosses the border between a program and Paxon (docs/ownership.md).
//
// It uses reflection, so a new field of a status or a configuration needs no further code. That is too slow
// for a path that each message takes.
package deep
