package suite

import (
	"time"

	"paxon/internal/tooling/strict"
	"paxon/process"
	"paxon/retransmit"
)

// Prompt is the sim.Driver of scripts. It has no faults.
type Prompt struct{ strict.Timed }

// Message takes a millisecond.
func (Prompt) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{time.Millisecond}
}

// Disk takes a millisecond.
func (Prompt) Disk(process.ID) time.Duration { return time.Millisecond }

// Survives lets a crash lose no record.
func (Prompt) Survives(_ process.ID, underWay int) int { return underWay }
