package leadertest_test

import (
	"time"

	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// bid tells how often its sender has started.
type bid struct{ Starts process.Incarnation }

// auction elects the last unsuspected process with the lowest bid.
type auction struct {
	flaw string
	host seasons.Host
	net  retransmit.Net[bid]
	bids map[process.ID]process.Incarnation
}

func (a *auction) tick() {
	for _, p := range a.net.All() {
		a.net.Send(p, bid{a.host.Incarnation})
	}
	a.host.Clock.After(20*time.Millisecond, a.tick)
}

func (a *auction) Receive(from process.ID, b bid) bool {
	if a.flaw == "ignores restarts" {
		b.Starts = 1
	}
	if a.flaw != "hears only itself" || from == a.net.Self() {
		a.bids[from] = max(a.bids[from], b.Starts)
	}
	return true
}

func (*auction) Restarted(process.ID) {}

func (a *auction) Leader() (best process.ID, elected bool) {
	for _, p := range a.net.All() {
		up := a.bids[p] > 0 && (a.flaw == "ignores crashes" || !a.host.Suspects(p))
		if up && (best == 0 || a.bids[p] <= a.bids[best]) {
			best = p
		}
	}
	return best, best != 0 && a.flaw != "elects nobody"
}

func auctioned(flaw string) seasons.Variant {
	v := seasons.Paxos()
	v.Own = append(v.Own, seasons.OwnPart[bid]{
		Name: "auction", Messages: []bid{{}},
		New: func(h seasons.Host, net retransmit.Net[bid]) seasons.Receiver[bid] {
			a := seasons.Meet[auction](h)
			*a = auction{flaw, h, net, map[process.ID]process.Incarnation{}}
			h.Clock.After(0, a.tick)
			return a
		},
	})
	v.Leader = func(h seasons.Host, _ omega.Part) leader.Leader { return seasons.Meet[auction](h) }
	return v
}
