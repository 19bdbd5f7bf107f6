package node

import (
	"github.com/sirupsen/logrus"

	"paxon/register"
	"paxon/tob"
)

// behind logs when this process cannot catch up any more, and when it can again. It belongs to the event
// loop.
type behind struct {
	log     logrus.FieldLogger
	command string // It changes the members.
	left    bool
	// fence is the highest instance below which a read of the shared disks has found blocks dropped.
	fence register.Instance
}

// find reports whether this process needs an instance that was dropped, and the oldest one that is left.
func (b *behind) find(t *tob.TOB) (first register.Instance, left bool) {
	if first, left = t.LeftBehind(); !left && t.Next() < b.fence {
		return b.fence, true
	}
	return first, left
}

// look logs a change since the last call.
func (b *behind) look(t *tob.TOB) {
	first, left := b.find(t)
	if left == b.left || t.Images { // With images, a process always catches up.
		return
	}
	b.left = left
	if !left {
		b.log.Info("this process can catch up again: another one has the instances that it needs")
		return
	}
	b.log.WithFields(logrus.Fields{"next": uint64(t.Next()), "first": uint64(first)}).Errorf(
		"this process cannot catch up: the others have dropped the instances that it needs next, or cannot "+
			"read them: start a process that still has them, or replace this one by \"%s replace\"",
		b.command)
}
