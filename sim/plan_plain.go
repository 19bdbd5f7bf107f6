package sim

import (
	"fmt"
	"math/bits"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// honest is the trust of plain Paxos.
type honest struct{}

func (honest) admits(variant string, _, liars int) error {
	if liars != 0 {
		return fmt.Errorf("%s assumes that no process lies: expected no liars, or a variant such as "+
			"byzantine+fall", variant)
	}
	return nil
}

func (honest) check(string, Schedule) error                           { return nil }
func (honest) equip(*World)                                           {}
func (honest) open(*World)                                            {}
func (honest) enrol(*outsider, int)                                   {}
func (honest) layered(*tob.Limits)                                    {}
func (honest) assume(*Properties, int)                                {}
func (honest) watch(_ *Monitor, v seasons.Variant) seasons.Variant    { return v }
func (honest) properties(always, eventually []string) (_, _ []string) { return always, eventually }
func (honest) demand(*demands)                                        {}

// copies is the medium of plain Paxos.
type copies struct{}

func (copies) disks(int) int                 { return 0 }
func (copies) equip(*World, tob.Limits)      {}
func (copies) draw(*runner)                  {}
func (copies) replay(*player)                {}
func (copies) found(*tob.Configuration, int) {}
func (copies) demand(*demands)               {}

func (copies) check(variant string, s Schedule) error {
	if s.Disks > 0 {
		return fmt.Errorf("disks %d: expected none, for %s shares none", s.Disks, variant)
	}
	return nil
}

func (copies) configured(h seasons.Host, c register.Config) register.Config {
	if innermost := seasons.Meet[seasons.Reading](h).Surveyor; innermost != nil {
		return innermost.Surveyed() // A season may have changed it.
	}
	return c
}

// demandKept fails if faults within the assumptions may take all other processes that keep these instances.
func (copies) demandKept(e *editing, leaver process.ID, end register.Instance) {
	lost, holders := e.outage(), []process.ID(nil)
	for _, h := range e.world.hosts {
		if h.id != leaver && !e.left[h.id] && e.keeps(h) >= end {
			holders = append(holders, h.id)
			lost = lost.with(h.id, e.plan.stable || !e.plan.recovers)
		}
	}
	if end > 1 && e.tolerated(e.needed(), lost) {
		e.monitor.fail(Free,
			"%v is said to have left, but only %v keep all instances below L%d, and may fail",
			leaver, holders, end)
	}
}

// plainMembers is the membership of plain Paxos.
type plainMembers struct{}

func (plainMembers) auxiliary(process.ID) bool { return false }
func (plainMembers) counts(c tob.Configuration, p process.ID) bool {
	return slices.Contains(c.Members, p)
}
func (plainMembers) survives(*editing, process.ID) bool { return true }
func (plainMembers) demand(*demands)                    {}

func (plainMembers) tolerates(t *tolerance, c tob.Configuration, o outage) bool {
	members := bitsOf(c.Members)
	for _, of := range c.Lives {
		if o.incarnations[of.Process] == of.Incarnation {
			o.crashed &^= 1 << of.Process
		}
	}
	return (t.crashes == nil || bits.OnesCount64(members&o.crashed) <= t.crashes(len(c.Members))) &&
		t.progresses(c.Members, processesOf(members&^o.dead))
}

func (plainMembers) stages(c tob.Configuration) []tob.Configuration {
	c.Members = c.Goal()
	return []tob.Configuration{c}
}
