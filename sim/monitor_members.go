package sim

import (
	"fmt"
	"slices"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// The names of the properties of members that change (package tob).
const (
	OneSet   = "MC1 One set"
	Steps    = "MC2 Steps"
	Free     = "MC3 Free"
	InTheEnd = "MC4 In the end"
)

// uses is the fact that a process has members for an instance. Traces leave it out.
type uses struct {
	instance register.Instance
	members  uint64 // A bit for each process.
}

func bitsOf(some []process.ID) (set uint64) {
	for _, p := range some {
		set |= 1 << p
	}
	return set
}

func processesOf(set uint64) (some []process.ID) {
	for p := process.ID(1); set>>p != 0; p++ {
		if set>>p&1 == 1 {
			some = append(some, p)
		}
	}
	return some
}

func (uses) Judge() process.Judge { return nil }

func (u uses) String() string {
	return fmt.Sprintf("has the members %v for L%d", processesOf(u.members), u.instance)
}

// used checks MC1. The quorums of the instance are those of its members from now on.
func (p *Properties) used(by process.ID, u uses) {
	r := p.register(u.instance)
	p.checks(OneSet)
	if r.members == 0 {
		r.members = u.members
	}
	if r.members != u.members {
		p.fail(OneSet, "%v %v, which had the members %v before", by, u, processesOf(r.members))
	}
}

// WatchMembers wraps a variant so that Properties can check MC1. A process reports the members that its
// registers have for an instance: at each propose and operation, and when it has delivered the instance
// before.
func WatchMembers(v seasons.Variant, observe Observer) seasons.Variant {
	type config struct{ register.Config }
	medium := planFor(v).medium
	report := func(h seasons.Host, l register.Instance) {
		members := seasons.Meet[config](h).Members(l)
		if len(members) == 0 {
			return // A newcomer does not know the founders.
		}
		observe(Observation{Kind: Other, Process: h.Net.Self(), Of: Noted{uses{l, bitsOf(members)}}})
	}
	watched := v
	watched.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		registers := v.Registers(h, net, c)
		seasons.Meet[config](h).Config = medium.configured(h, c)
		return WatchRegisters(registers, net.Self(), func(o Observation) {
			if o.Kind == InvokeRead || o.Kind == InvokeWrite {
				report(h, o.Instance)
			}
		})
	}
	watched.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		return WatchConsensus(v.Consensus(h, r, c), h.Net.Self(), func(o Observation) {
			if o.Kind == InvokePropose { // A READALL may commit for it, without an operation on its register.
				report(h, o.Instance)
			}
		})
	}
	watched.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		return v.Broadcast(h, WatchDeliveries(parts, func(o Observation) {
			// After a BASE, a newcomer has the configurations of a later instance.
			if o.Kind == Deliver && parts.Configurations.Current().From <= o.Instance+1 {
				report(h, o.Instance+1)
			}
		}))
	}
	return watched
}

// chain is the configurations that any process has delivered, by their epochs. It does not use
// tob.Configurations, which it checks.
type chain []tob.Configuration

func (c chain) latest() tob.Configuration { return c[len(c)-1] }

// at is the configuration of an instance.
func (c chain) at(l register.Instance) tob.Configuration {
	for c.latest().From > l {
		c = c[:len(c)-1]
	}
	return c.latest()
}

// needed are the configurations since processes last retired. The members of that one held all earlier
// instances, so no assumption about earlier members is left.
func (c chain) needed() chain {
	first := len(c) - 1
	for first > 0 && (len(c[first-1].Leaving) == 0 || len(c[first].Leaving) > 0) {
		first--
	}
	return c[first:]
}

// end is the first instance from which on p holds no copies. It is 0 if p holds some in the latest
// configuration.
func (c chain) end(p process.ID) (end register.Instance) {
	for _, of := range slices.Backward(c) {
		if slices.Contains(of.Members, p) || slices.Contains(of.Auxiliaries, p) {
			break
		}
		end = of.From
	}
	return end
}
