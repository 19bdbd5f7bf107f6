package node

import (
	"math/bits"
	"slices"

	"github.com/sirupsen/logrus"

	"paxon/process"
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

// rests logs when the leader begins and ceases to rest for a voter. It belongs to the event loop.
type rests struct {
	log    logrus.FieldLogger
	voters []process.ID
}

// look follows each heartbeat.
func (r *rests) look(t *tob.TOB) {
	before := r.voters
	r.voters = t.RestsFor()
	for _, p := range r.voters {
		if !slices.Contains(before, p) {
			r.log.WithField("peer", p.String()).Info(
				"the leader rests so that a voter catches up: writes are slower meanwhile")
		}
	}
	for _, p := range before {
		if !slices.Contains(r.voters, p) {
			r.log.WithField("peer", p.String()).Info("the leader no longer rests for a voter")
		}
	}
}

// malformed logs decided values that are no batch. It belongs to the event loop.
type malformed struct {
	log   logrus.FieldLogger
	count uint64
}

// look follows the delivery of an instance. It logs the first such value, and each time that their number has
// doubled.
func (m *malformed) look(in register.Instance, t *tob.TOB) {
	before := m.count
	if m.count = t.Malformed(); bits.Len64(m.count) > bits.Len64(before) {
		m.log.WithFields(logrus.Fields{"instance": uint64(in), "count": m.count}).Error(
			"a decided value is no batch, and delivers nothing: check the builds and the hardware of all " +
				"processes, and who can reach their links")
	}
}
