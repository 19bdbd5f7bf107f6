package node

import (
	"slices"

	"github.com/sirupsen/logrus"

	"paxon/process"
	"paxon/tob"
)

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
