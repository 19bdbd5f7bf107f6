//go:build long

package tobtest_test

import (
	"time"

	"paxon/process"
	"paxon/seasons"
)

const leaseInterval = 130 * time.Millisecond

// The kinds of a lease's notes.
const (
	acquire = iota + 1
	renew
	grant
)

// lease is an election in which a quorum grants the lead for a time. A process applies if its Ω trusts it.
// The holder resigns after two thirds of that time without a renewal.
type lease struct {
	*elector
	length  time.Duration
	grantee process.ID

	sinceGrant, sinceRenewal time.Duration
}

func leasing(length time.Duration) seasons.Season {
	return electing(func(e *elector) election {
		e.countAnew()
		return &lease{elector: e, length: length}
	})
}

func (l *lease) tick() {
	l.sinceGrant += leaseInterval
	l.sinceRenewal += leaseInterval
	if l.leads() && l.sinceRenewal > l.length*2/3 {
		l.leader = 0
	}
	if l.sinceGrant > l.length {
		l.grantee, l.leader = 0, 0
	}
	self := l.net.Self()
	trusted, _ := l.omega.Trusted()
	switch {
	case l.leads():
		l.grantTo(self)
		l.tellOthers(note{Kind: renew})
	case trusted == self && l.freeFor(self):
		l.grantTo(self)
		l.tellOthers(note{Kind: acquire})
	}
	l.host.Clock.After(leaseInterval, l.tick)
}

func (l *lease) freeFor(p process.ID) bool { return l.grantee == 0 || l.grantee == p }

func (l *lease) grantTo(p process.ID) {
	l.grantee, l.sinceGrant = p, 0
	if p != l.net.Self() && l.eligible(p) {
		l.net.Send(p, note{Kind: grant})
	}
}

func (l *lease) Receive(from process.ID, n note) bool {
	switch {
	case n.Kind == renew:
		l.leader = from
		l.grantTo(from)
	case n.Kind == acquire && l.freeFor(from):
		l.leader = 0
		l.grantTo(from)
	case n.Kind == grant && l.grantee == l.net.Self():
		l.count(from)
		if l.hasQuorum() {
			l.leader, l.sinceRenewal = l.net.Self(), 0
			l.countAnew()
		}
	}
	return true
}
