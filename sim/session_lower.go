package sim

import (
	"fmt"
	"maps"
	"slices"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// lower is the rig of the levels register and consensus.
type lower struct {
	world   *World
	monitor *Monitor
	variant seasons.Variant
	options seasons.Options
	level   Level
}

// caller is a process that has links, registers and consensus. Its fields are named as in seasons.Process.
type caller struct {
	links     retransmit.Module
	registers register.Array
	consensus consensus.Array
	own       *seasons.Owned

	host  *Host
	calls map[register.Instance]*call // The last one in each instance.
}

type call struct {
	name     string
	round    register.Round
	returned bool
}

// recovered announces a restart, as heartbeats do at the higher levels. Operations then ask the process
// again.
type recovered struct{}

func (recovered) String() string { return "RECOVERED()" }

func (r lower) build(host *Host) Actor {
	v, limits, links := r.variant, r.options.Limits, r.options.Retransmit
	links.Window = mostLimit // The caller may operate on all instances at once.
	h := v.Needs(host.Offer())
	h.Options, h.Witness = r.options, r.monitor.WatchFacts(host.id)
	config := v.RegisterConfig(r.world.all, limits)
	unordered := h
	unordered.Ordered = nil // These levels send no probes.
	c := &caller{
		links: v.BuildLinks(unordered, links),
		host:  host, calls: map[register.Instance]*call{},
	}
	c.own = v.BuildOwn(h, retransmit.Over[process.Message](c.links, h.Net))
	c.registers = v.Registers(h, retransmit.Over[register.Message](c.links, h.Net), config)
	c.consensus = v.Consensus(h, c.registers, config)
	c.links.Deliver(c.route, func(p process.ID) {
		c.consensus.Restarted(p)
		c.own.Restarted(p)
	})
	return c
}

func (c *caller) Start() {
	for _, p := range c.host.Net().All() {
		if c.host.incarnation > 1 && p != c.host.id {
			c.links.SSend(p, recovered{})
		}
	}
}

func (c *caller) Turn() { c.own.Turn() }

// turn gives each process a turn after an intervention, which may have changed whom it suspects.
func (r lower) turn() {
	for _, h := range r.world.hosts {
		h.turn()
	}
}

func (c *caller) Receive(from process.ID, packet retransmit.Packet) { c.links.Receive(from, packet) }

func (c *caller) route(from process.ID, m process.Message) (accepted bool) {
	switch m := m.(type) {
	case recovered:
		return true
	case register.Message:
		return c.consensus.Receive(from, m)
	default:
		return c.own.Receive(from, m)
	}
}

func (r lower) Calls() []Call {
	if r.level == LevelRegister {
		return []Call{{Name: "write", Payload: true, Round: true}, {Name: "read", Round: true}}
	}
	return []Call{{Name: "propose", Payload: true, Round: true}}
}

func (r lower) Prepare(i Intervention) (func(), error) {
	c, _ := r.world.Host(i.Process).actor.(*caller) // The process is up.
	l := max(i.Instance, 1)
	last := c.calls[l]
	switch {
	case i.Act != ActCall ||
		!slices.ContainsFunc(r.Calls(), func(c Call) bool { return c.Name == i.Message }):
		return nil, noSuchCall(r, i)
	case uint64(l) > r.options.Limits.Ahead:
		return nil, fmt.Errorf("instance %d: expected 1 to %d", l, r.options.Limits.Ahead)
	case i.Payload == "" && i.Message != "read":
		return nil, fmt.Errorf("nothing to %s: expected a value, such as X", i.Message)
	case i.Round > mostLimit || i.Round == 0 && !c.consensus.Permitted(l):
		return nil, fmt.Errorf("round %d: expected 1 to %d, or 0 with a permission", i.Round, mostLimit)
	case last != nil && i.Round == last.round.Number && last.name == "read" && i.Message == "write":
	case last != nil && i.Round <= last.round.Number:
		return nil, fmt.Errorf("round %d: %v has used round %d: expected a higher one",
			i.Round, i.Process, last.round.Number)
	}
	return func() { c.call(l, i) }, nil
}

func (c *caller) call(l register.Instance, i Intervention) {
	k := register.Round{Number: i.Round, Process: i.Process, Incarnation: c.host.incarnation}
	made := &call{name: i.Message, round: k}
	c.calls[l] = made
	done := func(register.Value, bool, register.Round) { made.returned = true }
	switch v := register.Value(i.Payload); i.Message {
	case "read":
		c.registers.At(l).Read(k, done)
	case "write":
		c.registers.At(l).Write(k, v, func(bool, register.Round) { made.returned = true })
	default:
		c.consensus.At(l).Propose(k, v, done)
	}
}

func (r lower) Properties() (always, eventually []string) {
	if r.level == LevelConsensus {
		always = []string{ConsensusAgreement, ConsensusValidity, ConsensusTermination, RoundOnce}
	}
	return append(always, WriteCommit, ReadCommit, ReadWriteCommit, ReadWriteAbort), []string{Progress}
}

func (lower) Violations() []Violation { return nil }

func (r lower) Owed() []Violation {
	for _, h := range r.world.hosts {
		c, up := h.actor.(*caller)
		if !up {
			continue
		}
		for _, l := range slices.Sorted(maps.Keys(c.calls)) {
			if made := c.calls[l]; !made.returned {
				detail := fmt.Sprintf("L%d: %s(%v) has not returned", l, made.name, made.round)
				return []Violation{{Property: Progress, Detail: detail}}
			}
		}
	}
	return nil
}
