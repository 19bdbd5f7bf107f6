package tob

import (
	"paxon/process"
	"paxon/register"
)

// stage is the state of a catch-up. The source is the process whose feed this one expects (source.go).
// Without pipes there is none. internal/transcripts/testdata/feed.txt shows a run.
//
//	starting → following   all processes were heard, or one twice
//	following → pulling    a PULL
//	pulling → filling      an UPDATE with a part of what is missing
//	filling ⇄ seeking      the source has no more; a PULL to another one
//	any → following        the last UPDATE, or a DECISION after the first
type stage uint8

const (
	following stage = iota // Decisions come by themselves.
	starting               // The leader may be unknown: some process was not heard yet, and none twice.
	pulling                // The source has a PULL, and has not helped yet.
	filling                // UPDATEs have helped, and the source has more.
	seeking                // UPDATEs have helped, and the rest has no source.
)

// catchUp is how this process gets the instances that it has missed.
type catchUp struct {
	stage stage
	from  process.ID // The process that was asked last.
	// patience is how many heartbeats of others this process still waits for that one, without a pipe.
	patience int
	stall    stall
}

// stall is what this process has seen of its pipes while it delivers nothing. Each peer has a lag.Stall too.
type stall struct {
	at      register.Instance // What nextBatch was at the last heartbeat.
	deaf    process.ID        // A leader that has not answered.
	unheard process.ID        // Its heartbeat waits behind a long packet, and may show that it leads.
}

// source is 0 in the stages without one.
func (c *catchUp) source() process.ID {
	if c.stage == pulling || c.stage == filling {
		return c.from
	}
	return 0
}

// unfinished reports whether the last instances came from a history, and more are to come.
func (c *catchUp) unfinished() bool { return c.stage == filling || c.stage == seeking }

// asked follows a PULL through a pipe.
func (c *catchUp) asked() {
	if c.unfinished() {
		c.stage = filling
	} else {
		c.stage = pulling
	}
}

// helped follows an UPDATE that has brought only a part.
func (c *catchUp) helped() {
	if c.source() != 0 {
		c.stage = filling
	} else {
		c.stage = seeking
	}
}

// leaveSource expects no more of the source.
func (c *catchUp) leaveSource() {
	if c.unfinished() {
		c.stage = seeking
	} else {
		c.stage = following
	}
}
