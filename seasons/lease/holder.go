package lease

import (
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// renewals is how often a leader asks within the duration. Its lease survives the loss of two requests.
const renewals = 4

// holder asks for the lease while its process leads.
type holder struct {
	net         process.Net[Message]
	incarnation process.Incarnation
	duration    time.Duration
	clock       process.Monotonic
	config      register.Config
	broadcast   *tob.TOB

	grants   map[process.ID]Grant          // To the latest request that each copy has answered.
	written  register.Instance             // The highest own instance that another process may deliver.
	grantors process.Derived[[]process.ID] // The memory of Undecided.
	first    bool                          // As seasons.Reading.ProposerFirst.
	changed  func()                        // See Notify. It may be nil.

	releases bool          // The holder gives its lease up when it stops leading.
	asked    bool          // It has asked for grants since the last RELEASE.
	released time.Duration // No grant counts to a request up to this time. It is negative at first.
}

func (h *holder) start(clock process.Monotonic, c register.Config, t *tob.TOB) {
	h.clock, h.config, h.broadcast, h.grants = clock, c, t, map[process.ID]Grant{}
	clock.After(h.duration/renewals, h.renew)
}

func (h *holder) renew() {
	if leader, _ := h.broadcast.Leader.Leader(); leader == h.net.Self() {
		h.asked = h.releases
		for _, p := range h.config.Members(h.broadcast.Next()) {
			h.net.Send(p, Request{h.incarnation, h.clock.Now()})
		}
	}
	h.clock.After(h.duration/renewals, h.renew)
}

// turn gives the lease up if another process leads, or none. The next leader then need not wait for its end.
// The holder drops the lease first, and releases the grants afterwards.
func (h *holder) turn() {
	if !h.asked {
		return
	}
	if leader, _ := h.broadcast.Leader.Leader(); leader == h.net.Self() {
		return
	}
	h.asked, h.released = false, h.clock.Now()
	clear(h.grants)
	h.notify()
	for _, p := range h.net.All() {
		h.net.Send(p, Release{Request{h.incarnation, h.released}})
	}
}

// onGrant ignores grants to an earlier incarnation, whose clock may have had another origin.
func (h *holder) onGrant(from process.ID, m Grant) {
	if m.To.Asked <= h.released {
		return
	}
	if h.grants != nil && m.To.Incarnation == h.incarnation && m.To.Asked >= h.grants[from].To.Asked {
		h.grants[from] = m
		h.notify()
	}
}

// Undecided implements seasons.Lease.
func (h *holder) Undecided() (l register.Instance, holds bool) {
	oldest := h.clock.Now() - h.term()
	l, grantors := h.written+1, h.grantors.Value[:0]
	for _, p := range h.config.Members(h.broadcast.Next()) {
		if g, granted := h.grants[p]; granted && g.To.Asked > oldest {
			l, grantors = max(l, g.Unused), append(grantors, p)
		}
	}
	h.grantors.Value = grantors
	return l, h.config.Quorum(l, true, grantors...)
}

// term is how long the holder counts on a grant, from its request on.
func (h *holder) term() time.Duration { return h.duration * 9 / 10 }

// expose notes that another process may deliver an instance from now on. That begins with its WRITE, or with
// its decision here if the proposer learns first.
func (h *holder) expose(l register.Instance) {
	if l > h.written {
		h.written = l
		h.notify()
	}
}

// Until implements seasons.Lender. It is the end of the oldest grant that Undecided has counted.
func (h *holder) Until() time.Duration {
	oldest := h.clock.Now()
	for _, p := range h.grantors.Value {
		oldest = min(oldest, h.grants[p].To.Asked)
	}
	return oldest + h.term()
}

// Notify implements seasons.Lender.
func (h *holder) Notify(changed func()) { h.changed = changed }

func (h *holder) notify() {
	if h.changed != nil {
		h.changed()
	}
}
