package node

import (
	"paxon/node/link"
	"paxon/node/storage"
)

// Vitals are the figures of a process that need neither its event loop nor its disk.
type Vitals struct {
	Links   link.Stats
	Storage storage.Stats
	Fsyncs  storage.Fsyncs
	// DroppedLogLines counts the lines that the logger has not taken in time, or could not write.
	DroppedLogLines uint64
}

// Vitals returns at once, also while the event loop is blocked and after the process has stopped.
func (r *running) Vitals() Vitals {
	return Vitals{
		Links: r.links.Stats(), Storage: r.storage.Stats(), Fsyncs: r.storage.Fsyncs(),
		DroppedLogLines: r.services.Lines.Dropped(),
	}
}

// Space returns how much room the directory of the process takes, and how much is left. It blocks while the
// disk does. The error is that of the file system.
func (r *running) Space() (storage.Space, error) { return r.storage.Space() }
