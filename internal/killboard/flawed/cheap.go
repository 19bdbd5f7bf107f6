package flawed

import (
	"math"
	"slices"
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/cheap"
	"paxon/sim"
	"paxon/tob"
	"paxon/tob/members"
)

// ofCheap are flaws of Cheap Paxos. Most need two main processes that cannot reach each other.
func ofCheap() []Composition {
	sound := compose(cheap.Season())
	apart := func(c *sim.Config) { c.Faults = sim.Faults{Partitions: true, Crashes: true, Delay: true} }
	all := []Composition{{
		Flaw: flaw("cheap-at-once", "a demotion counts in instances that are open", "trap Q13",
			append(safety(), sim.OneSet)),
		Variant: demotesAtOnce(sound), Script: lateRival,
		Narrow: func(c *sim.Config) { c.Edits = 1 }, Seeds: 300,
	}, {
		Flaw: flaw("cheap-forgets", "an auxiliary answers for released instances as an empty copy",
			"trap Q14", safety()),
		Variant: forAuxiliaries(sound, answersAsNew(sound)), Narrow: apart, Seeds: 700,
	}, {
		Flaw: flaw("cheap-floor-unforced", "an auxiliary drops its copies, and its floor is not durable",
			"trap Q14", safety()),
		Variant: losesFloor(sound), Script: rivalAfterRestart,
	}, {
		Flaw: flaw("cheap-unversioned", "a demotion that has lost its epoch is made in the next one",
			"trap K1", []string{cheap.Succession}),
		Variant: unversioned(sound), Narrow: apart, Seeds: 1200,
	}, {
		Flaw: flaw("cheap-stays-a-member", "the quorum shrinks, and the demoted process still counts in it",
			"traps K2 and Q8", safety()),
		Variant:   reconfigured(sound, staysAMember),
		Processes: 5, Narrow: apart, Seeds: 1500,
	}, {
		Flaw: flaw("cheap-adds-early", "a learner returns as soon as the leader hears it", "trap K3",
			[]string{cheap.Succession}),
		Variant: addsEarly(sound), Seeds: 200,
	}, {
		Flaw: flaw("cheap-never-idle", "a proposer prefers the auxiliaries to main processes", "trap K4",
			[]string{cheap.Idle}),
		Variant: neverIdle(sound), Seeds: 10,
	}}
	for i := range all {
		all[i].Sound = sound.Name
	}
	return all
}

// withoutP3 cuts p3 off, so that p1 demotes it.
func withoutP3(v seasons.Variant) *collision {
	c := newCollision(v, 3)
	loseAll[process.Message](c, 3)
	loseAll[process.Message](c, 1, 3)
	loseAll[process.Message](c, 2, 3)
	return c
}

// lateRival lets p3 reach the auxiliary after its demotion. The auxiliary has not heard of that, and still
// answers. p3 then reads the instances that p1 has filled.
func lateRival(v seasons.Variant) *sim.Violation {
	c := withoutP3(v)
	loseAll[tob.PullBase](c, 2)
	c.pass(2 * time.Second)
	c.losses = nil
	loseAll[tob.PullBase](c, 2)
	loseAll[process.Message](c, 1, 3)
	return c.end()
}

// rivalAfterRestart lets p3 reach only the auxiliary, which has dropped its copies and restarted.
func rivalAfterRestart(v seasons.Variant) *sim.Violation {
	c := withoutP3(v)
	c.pass(2 * time.Second)
	leader, _ := c.Host(1).Actor().(*seasons.Process)
	c.Call(1, func() { // The next fsync of the auxiliary makes the drop durable.
		leader.TOB().Edit(tob.Edit{Leader: 1}, func(tob.Configuration, error) {})
	})
	c.pass(time.Second)
	c.Crash(1)
	c.Crash(2)
	c.Start(2)
	c.losses = nil
	c.offer(3)
	return c.end()
}

// demotesAtOnce sends all decisions with their values. Otherwise SA1 would fall first, and hide the harm.
func demotesAtOnce(v seasons.Variant) seasons.Variant {
	v = onBroadcast(v, func(_ *seasons.Host, parts *tob.Parts) { parts.SendValues = true })
	return reconfigured(v, func(h seasons.Host, c *register.Config) {
		c.Members = func(register.Instance) []process.ID { return h.Configurations.Latest().Acceptors() }
	})
}

// forAuxiliaries gives only the auxiliaries the registers of another variant.
func forAuxiliaries(v, other seasons.Variant) seasons.Variant {
	sound := v.Registers
	v.Registers = func(h seasons.Host, net registerNet, c register.Config) register.Array {
		if cheap.Auxiliary(net.Self()) {
			return other.Registers(h, net, c)
		}
		return sound(h, net, c)
	}
	return v
}

// staysAMember takes the size of a quorum from the configuration, and counts the answers of all processes.
func staysAMember(h seasons.Host, c *register.Config) {
	of := h.Configurations
	c.Members = func(register.Instance) []process.ID { return of.All() }
	c.Enough = func(_ bool, _, acked []process.ID) bool { return len(acked) >= len(of.Current().Members) }
}

// insisting is a proposer that asks the leader for its configuration until that is the latest one.
type insisting struct {
	tob    *tob.TOB
	wanted tob.Configuration
}

func (i *insisting) through(_ register.Instance, sound propose) propose {
	return func(k register.Round, v register.Value, done proposed) {
		if c, is := members.ParseConfiguration(v); is {
			i.wanted = c
		}
		sound(k, v, done)
	}
}

func (i *insisting) insist(to process.ID) {
	latest := i.tob.Configurations.Latest()
	if c := i.wanted; c.Epoch > 0 && c.Epoch == latest.Epoch && !slices.Equal(c.Members, latest.Members) {
		c.Epoch++
		i.tob.Net.Send(to, tob.Amend{Configuration: c.Batch()})
	}
}

func unversioned(v seasons.Variant) seasons.Variant {
	sound := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		i := seasons.Meet[insisting](h)
		parts.Consensus = proposing{parts.Consensus, i.through}
		i.tob = sound(h, parts)
		return i.tob
	}
	return onHeard(v, func(h seasons.Host, from process.ID, _ *omega.Progress) {
		seasons.Meet[insisting](h).insist(from)
	})
}

// addsEarly makes each main process take all others for ahead of it.
func addsEarly(v seasons.Variant) seasons.Variant {
	return onHeard(v, func(h seasons.Host, from process.ID, p *omega.Progress) {
		if !cheap.Auxiliary(h.Net.Self()) && !slices.Contains(h.Configurations.Latest().Members, from) &&
			!cheap.Auxiliary(from) {
			p.Next = math.MaxInt32
		}
	})
}

// onHeard sees the progress of each heartbeat before the broadcast does, and may change it.
func onHeard(
	v seasons.Variant, see func(h seasons.Host, from process.ID, p *omega.Progress),
) seasons.Variant {
	sound := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, k omega.Hooks,
	) omega.Part {
		if heard := k.Heard; heard != nil && h.Configurations != nil {
			k.Heard = func(from process.ID, p omega.Progress) {
				see(h, from, &p)
				heard(from, p)
			}
		}
		return sound(h, net, c, k)
	}
	return v
}

// neverIdle hides the roles from the proposer, which then ranks the acceptors by their numbers.
func neverIdle(v seasons.Variant) seasons.Variant {
	return beforeRegisters(v, func(h *seasons.Host, _ process.ID, _ *register.Config) { h.Roles = nil })
}
