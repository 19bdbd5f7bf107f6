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

// auction elects the last process with the lowest bid, among those that are fit and not suspected.
type auction struct {
	flaw string
	host seasons.Host
	net  retransmit.Net[bid]
	fit  *fitness
	bids map[process.ID]process.Incarnation
}

// fitness knows which processes are able to lead. A leader that hears no process is up, but not fit.
type fitness struct {
	process.Net[omega.Heartbeat] // The links of Ω, which show the heartbeats of this process.

	told map[process.ID]bool // Fit of the last heartbeat of each process.
}

func (f *fitness) Send(to process.ID, beat omega.Heartbeat) {
	f.told[f.Self()] = beat.Fit
	f.Net.Send(to, beat)
}

func (f *fitness) of(p process.ID) bool {
	alone := len(f.All()) == 1 // Then no heartbeat is sent.
	return alone || f.told[p]
}

// withFitness connects the fitness of each process to its Ω.
func withFitness(v seasons.Variant) seasons.Variant {
	detector := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		f := seasons.Meet[fitness](h)
		f.Net, f.told = net, map[process.ID]bool{}
		next := hooks.Beat
		hooks.Beat = func(from process.ID, beat omega.Heartbeat) {
			f.told[from] = beat.Fit
			if next != nil {
				next(from, beat)
			}
		}
		return detector(h, f, c, hooks)
	}
	return v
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
		able := up && (a.flaw == "ignores Fit" || a.fit.of(p))
		if able && (best == 0 || a.bids[p] <= a.bids[best]) {
			best = p
		}
	}
	return best, best != 0 && a.flaw != "elects nobody"
}

func auctioned(flaw string) seasons.Variant {
	v := withFitness(seasons.Paxos())
	v.Own = append(v.Own, seasons.OwnPart[bid]{
		Name: "auction", Messages: []bid{{}},
		New: func(h seasons.Host, net retransmit.Net[bid]) seasons.Receiver[bid] {
			a := seasons.Meet[auction](h)
			*a = auction{flaw, h, net, seasons.Meet[fitness](h), map[process.ID]process.Incarnation{}}
			h.Clock.After(0, a.tick)
			return a
		},
	})
	v.Leader = func(h seasons.Host, _ omega.Part) leader.Leader { return seasons.Meet[auction](h) }
	return v
}
