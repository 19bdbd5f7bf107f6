package winter

import (
	"fmt"
	"math"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Most is for Season: the largest number of faulty processes that the number of all processes allows, which
// is less than half of them.
const Most = -1

// FaultyError reports a number of faulty processes, n_f, that a number of processes, n, does not allow: n
// must be at least 2·n_f + 1.
type FaultyError struct {
	Faulty    int // n_f.
	Processes int // n.
}

func (e *FaultyError) Error() string {
	switch {
	case e.Processes < 1:
		return fmt.Sprintf("winter needs at least 1 process, got %d", e.Processes)
	case e.Faulty < 0:
		return fmt.Sprintf("winter=%d: expected 0 to %d faulty processes of %d",
			e.Faulty, most(e.Processes), e.Processes)
	}
	return fmt.Sprintf("winter=%d needs at least %d processes, got %d: add processes, or use winter=%d",
		e.Faulty, 2*e.Faulty+1, e.Processes, most(e.Processes))
}

// Season makes a variant do without stable storage, as long as at most so many processes are faulty. Faulty
// is a number from 0 on, or Most. The Check of the season returns a *FaultyError if there are too few
// processes.
func Season(faulty int) seasons.Season {
	f := fmt.Sprintf("f = %d", faulty)
	if faulty == Most {
		f = "f < n/2"
	}
	return seasons.Season{
		Name: "winter", Registers: true,
		Editable: true,
		Assumes: "that at most " + f + " processes are faulty, and f + 1 never crash; " +
			"none needs stable storage",
		Takes: []seasons.Claim{
			seasons.StableStorage, seasons.MajorityQuorums, seasons.Acceptors.Part("after a restart"),
		},
		// A restarted process has forgotten its proposals, and gets all values from the others.
		Needs:    []seasons.Claim{seasons.OneLeader, seasons.WholeValues},
		Departs:  "winter has no stable storage, and its quorums change while an operation is in flight",
		Excludes: []string{"summer"},
		Check: func(processes int) error {
			if f := bounded(faulty, processes); f < 0 || processes-f <= f {
				return &FaultyError{f, processes}
			}
			return nil
		},
		Apply: seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant { return apply(v, faulty) }),
	}
}

func apply(v seasons.Variant, faulty int) seasons.Variant {
	registers, detector, broadcast := v.Registers, v.Omega, v.Broadcast
	v.Storage = seasons.None
	v.Crashes = func(processes int) int { return processes - bounded(faulty, processes) - 1 }
	v.Faulty = func(processes int) int { return bounded(faulty, processes) }
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		return registers(h, net, configure(h, net.Self(), c, faulty))
	}
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		hooks.Progress = nothingStable(hooks.Progress)
		if rule := seasons.Meet[incarnation](h).rule; rule != nil && hooks.Behind != nil {
			hooks.Enough = rule.leads(h.Configurations, hooks.Enough)
		}
		return detector(h, net, c, hooks)
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Editing.Hold, parts.Editing.Lives = hold(faulty), revives(h)
		own := seasons.Meet[incarnation](h)
		own.broadcast = broadcast(h, parts)
		return own.broadcast
	}
	return v
}

// incarnation is where the registers find the broadcast, and Ω their rule.
type incarnation struct {
	broadcast *tob.TOB
	rule      *threshold
}

// revives reports whether a host has what a second life needs. Suites of single parts do not.
func revives(h seasons.Host) bool { return h.Configurations != nil && h.Heard != nil }

// configure gives the registers the quorum rule, and silences the copies of a restarted process.
func configure(h seasons.Host, self process.ID, c register.Config, faulty int) register.Config {
	rule := &threshold{faulty: faulty, restarts: map[process.ID]process.Incarnation{}, life: firstLives}
	heard := func(process.ID) process.Incarnation { return 2 } // All later ones count alike.
	if revives(h) {
		own := seasons.Meet[incarnation](h)
		heard, rule.life, own.rule = h.Heard, h.Configurations.Life, rule
		c.Revived = func(l register.Instance) (revived, known bool) {
			return h.Configurations.Counts(l, own.broadcast.Next(), h.Incarnation)
		}
	}
	if h.Incarnation > 1 {
		c.Silent = true
		rule.restarted(self, heard(self))
	}
	c.Enough, c.EnoughAt = nil, rule.enough
	c.Anew = func(p process.ID) bool {
		// Links may be full, so a crash loop must not make each operation send its value again.
		stays := rule.inR(math.MaxUint64, p) // In the newest configuration, so in all.
		return rule.restarted(p, heard(p)) && !stays
	}
	return c
}

// hold is tob.Editing.Hold. Nothing is durable, so n − n_f members must have delivered the instances. One of
// these never crashes.
func hold(faulty int) func([]process.ID, func(process.ID) omega.Progress, register.Instance) bool {
	return func(
		members []process.ID, progress func(process.ID) omega.Progress, below register.Instance,
	) bool {
		lacking := 0
		for _, p := range members {
			if progress(p).Next < uint64(below) {
				lacking++
			}
		}
		return lacking <= bounded(faulty, len(members))
	}
}

// nothingStable makes heartbeats report that nothing delivered here is durable. So the other processes keep
// all their history for a process that restarts without any.
func nothingStable(progress func() omega.Progress) func() omega.Progress {
	return func() omega.Progress {
		p := progress()
		p.Stable = 0
		return p
	}
}

// bounded is n_f for a number of processes.
func bounded(faulty, processes int) int {
	if faulty == Most {
		return most(processes)
	}
	return faulty
}

func most(processes int) int { return (processes - 1) / 2 }
