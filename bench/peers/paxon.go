package main

import (
	"paxon/seasons/catalog"
)

// The names of Paxon's two rows.
const (
	// ours is Paxon with the storage that the drivers of the others have.
	ours = "paxon"
	// oursByDefault is Paxon with the default storage.
	oursByDefault = "paxon-defaults"
)

// paxonSystem is Paxon as a program uses it. Package bench runs it.
type paxonSystem struct {
	// defaults keeps the whole history, and makes the files of the log under load. Without it, Paxon has the
	// same short history and prepared files as the drivers of the others.
	defaults bool
}

// Name implements System.
func (p paxonSystem) Name() string {
	if p.defaults {
		return oursByDefault
	}
	return ours
}

// Modules implements System.
func (paxonSystem) Modules() []string { return []string{"paxon"} }

// Settings implements System.
func (p paxonSystem) Settings(fsync bool) string {
	storage := "RetainBytes of 32 MiB; 5 log files of 32 MiB made before the load"
	if p.defaults {
		storage = "the whole history is kept; log files are made under load"
	}
	s := "variant " + catalog.Default + ", defaults but for suspicion after 1 s as in the peers; " + storage +
		"; SubmitAll at the leader, or Broadcast for each caller;" +
		" each member applies in Config.DeliverBatch"
	if !fsync {
		s += "; storage.Options.Unforced (written, not forced)"
	}
	return s
}
