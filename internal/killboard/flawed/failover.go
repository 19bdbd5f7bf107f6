package flawed

import (
	"paxon/internal/killboard/takeover"
	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// ofFailover are the traps of failover (docs/traps.md) that a whole run shows.
func ofFailover() []Composition {
	random := func(name, broken, property string, change omegaChange, seeds uint64) Composition {
		return Composition{
			Flaw: flaw(name, broken, "", []string{property}), Variant: onOmega(change), Sound: "paxos",
			Seeds:  seeds,
			Narrow: func(c *sim.Config) { c.Failover = sim.AllSeeds },
		}
	}
	slow := func(name, broken string, change omegaChange, script takeover.Script) Composition {
		return Composition{
			Flaw: flaw(name, broken, "", []string{takeover.Quick}), Variant: onOmega(change), Sound: "paxos",
			Script: func(v seasons.Variant) *sim.Violation { return script.Play(v, 3) },
		}
	}
	unseen := random("demerits-unseen", "a deposed process tells an earlier build that it is fit",
		sim.EventualLeadership, demeritsUnseen, 1500)
	unseen.Processes = 5 // Of three, the two with failover are no quorum without the leader.
	relayed := random("probe-relayed", "each process passes on a probe that rallies the followers",
		sim.FewHeartbeats, probeRelayed, 30)
	obeyed := random("hints-for-ever", "a false hint does not lengthen the grace", sim.EventualLeadership,
		hintsForEver, 30)
	relayed.Source, unseen.Source, obeyed.Source = "trap F1", "trap F9", "trap F19"
	return []Composition{
		obeyed, relayed, unseen,
		random("idle-doubt", "followers doubt a leader although no request waits", sim.Quiet, idleDoubt, 30),
		slow("news-late", "news wait for the next regular heartbeat", newsLate, takeover.Freeze),
		slow("deaf-to-hints", "hints are ignored, and no leader is doubted", deafToHints, takeover.Kill),
	}
}

type (
	heartbeats = process.Net[omega.Heartbeat]
	// makeOmega makes the sound Ω of an incarnation.
	makeOmega = func(net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part
	// omegaChange makes a broken one from it.
	omegaChange func(sound makeOmega, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part
)

// onOmega changes the Ω of those processes of plain Paxos that have failover.
func onOmega(change omegaChange) seasons.Variant {
	v := seasons.Paxos()
	regular := v.Omega
	v.Omega = func(h seasons.Host, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
		sound := func(net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
			return regular(h, net, c, hooks)
		}
		if c.Failover == omega.ByTimeout {
			return sound(net, c, hooks)
		}
		return change(sound, net, c, hooks)
	}
	return v
}

func hintsForEver(sound makeOmega, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
	c.Increase = 0
	return sound(net, c, hooks)
}

func idleDoubt(sound makeOmega, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
	hooks.Waiting = func() bool { return true }
	return sound(net, c, hooks)
}

func deafToHints(sound makeOmega, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
	c.Failover = omega.ByTimeout
	return sound(net, c, hooks)
}

// retold sends heartbeats through a function.
type retold struct {
	heartbeats
	send func(to process.ID, h omega.Heartbeat)
}

func (n retold) Send(to process.ID, h omega.Heartbeat) { n.send(to, h) }

func standing(h omega.Heartbeat) failover.Standing {
	s, _ := failover.ParseStanding(h.Extra(failover.Extra))
	return s
}

func newsLate(sound makeOmega, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
	return sound(retold{net, func(to process.ID, h omega.Heartbeat) {
		if !standing(h).Early {
			net.Send(to, h)
		}
	}}, c, hooks)
}

func demeritsUnseen(sound makeOmega, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
	var part omega.Part
	part = sound(retold{net, func(to process.ID, h omega.Heartbeat) {
		if f, is := part.(*failover.Part); is {
			h.Fit = f.Fit()
		}
		net.Send(to, h)
	}}, c, hooks)
	return part
}

func probeRelayed(sound makeOmega, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
	r := &relay{net: net}
	r.Part = sound(retold{net, func(to process.ID, h omega.Heartbeat) {
		r.last = h
		net.Send(to, h)
	}}, c, hooks)
	return r
}

// relay answers each heartbeat that rallies it with one that rallies all others.
type relay struct {
	omega.Part
	net  heartbeats
	last omega.Heartbeat // That this process has sent.
}

func (r *relay) Receive(from process.ID, h omega.Heartbeat) {
	if r.Part.Receive(from, h); !standing(h).Rallies || r.last.Epochs == nil {
		return
	}
	own, rally := r.last, failover.Standing{Early: true, Rallies: true}
	own.Extras = []omega.Extra{{Of: failover.Extra, Bytes: rally.Bytes()}}
	for _, p := range r.net.All() {
		if p != r.net.Self() {
			r.net.Send(p, own)
		}
	}
}
