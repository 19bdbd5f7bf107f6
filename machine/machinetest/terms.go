package machinetest

import (
	"math/rand/v2"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// Steady is the property that a replica which can work keeps the term of its job.
const Steady = "Steady terms"

// newestVersion is the last version of the machine in a run.
const newestVersion = 3

// hasTerms reports whether the random run of a seed uses terms, time, versions and digests.
func hasTerms(seed uint64, change rig.Change) bool { return change.Terms || seed%8 == 5 }

// drawTerms gives the replicas clocks that differ, and versions that rise with their restarts.
func (h *hunt) drawTerms(c *rig.Config, seed uint64, founders int) {
	random, versions := rand.New(rand.NewPCG(seed, 8)), map[process.ID]uint32{}
	first := random.Uint32N(2)
	c.FirstVersion, c.Part.TermTimeout = first, time.Duration(1+random.IntN(3))*moment
	if c.Part.Patience = 2 * c.Part.TermTimeout; seed%16 == 5 {
		c.Part.Patience = time.Minute // Only the candidates notice a holder that lags.
	}
	c.Part.DigestEvery = time.Duration(random.IntN(2)) * 3 * moment
	c.Clock = func(seasons.Host) time.Time { return h.clock().Add(time.Duration(random.IntN(50e6))) }
	c.Version = func(host seasons.Host) uint32 {
		p := host.Net.Self()
		if versions[p] = min(max(versions[p], first)+random.Uint32N(3), newestVersion); int(p) > founders {
			return newestVersion // A newcomer that is too old would stop.
		}
		return versions[p]
	}
}

// clock is the time of the run, as a date.
func (c *cluster) clock() time.Time { return time.Unix(1e9, 0).Add(c.World.Now()) }

// work lets some replicas campaign, send commands in their terms, and withdraw.
func (h *hunt) work() {
	h.sometimes(4+h.Random.IntN(12), func(p process.ID) { h.at(p, (*rig.Replica).Campaign) })
	h.sometimes(h.Random.IntN(4), func(p process.ID) { h.at(p, (*rig.Replica).Withdraw) })
	h.sometimes(2*h.config.Broadcasts, func(process.ID) {
		for r := range h.up() {
			if r.Term() > 0 {
				h.submit(r.Self(), nil, h.inTerm(r.Term()))
			}
		}
	})
}

// hasLeaders reports whether a random run with terms also has callers of AsLeader.
func hasLeaders(seed uint64) bool { return seed%32 == 13 }

// lead lets each process that takes itself for the leader send a command, again and again.
func (h *hunt) lead() {
	h.sometimes(2*h.config.Broadcasts, func(process.ID) {
		for r := range h.up() {
			h.asLeader(r.Self(), nil)
		}
	})
}

// asLeader sends a new command by AsLeader, if the process leads. Done may be nil.
func (c *cluster) asLeader(p process.ID, done func(state.Outcome)) {
	c.at(p, func(r *rig.Replica) {
		r.AsLeader(func(term uint64) {
			c.World.At(0, func() { c.submit(p, done, c.inTerm(term)) })
		})
	})
}

// inTerm makes a new command of a term.
func (c *cluster) inTerm(term uint64) state.Entry {
	return state.InTerm(term, c.entry(state.Ticket{}).Command)
}

// demandTerm lets all replicas campaign, until the command of some job is applied. It reports whether one is.
func (c *cluster) demandTerm() (applied bool) {
	if r := c.find((*rig.Replica).Serving); r == nil || r.Agreed().Since == 0 && !c.allUp() {
		return false
	}
	for range c.config.Bound / moment {
		c.enrol() // The edit of a crashed process may be decided late, and its newcomer may campaign.
		for r := range c.up() {
			switch {
			case !r.Serving():
				c.at(r.Self(), (*rig.Replica).Withdraw)
			case r.Term() == 0:
				c.at(r.Self(), (*rig.Replica).Campaign)
			default:
				done := func(o state.Outcome) { applied = applied || o.Status == state.Applied }
				c.submit(r.Self(), done, c.inTerm(r.Term()))
			}
		}
		if c.Await(moment, func() bool { return applied }) || c.find((*rig.Replica).Serving) == nil {
			return applied
		}
	}
	c.Fail(Progress, "all replicas campaign, but no command of a term is applied")
	return false
}

// allUp reports whether all replicas of the last configuration are up and correct, as the first rise needs.
func (c *cluster) allUp() bool {
	for r := range c.up() {
		for _, p := range c.config.Variant.Roles.KeepersOf(r.Part().TOB().Configurations.All()) {
			if !c.World.Host(p).Up() || c.World.Lies(p) {
				return false
			}
		}
	}
	return true
}

// termScript is a script with terms and clocks. Its story sets the version with which each process starts.
type termScript struct {
	name  string
	story func(c *cluster, versions map[process.ID]uint32)
}

func termScripts() []termScript {
	return []termScript{
		{"trap A10: the command of a deposed holder arrives after that of its successor", lateCommand},
		{"trap A11: candidates lose touch with a holder that is up", steadyHolder},
		{"trap A12: the processes are upgraded one by one, and one goes back", upgrade},
		{"a replica restarts on an image with a term and the agreed time", restartInTerm},
		{"the command of a leader that is cut off arrives after that of the next leader", lateLeader},
	}
}

func (s termScript) run(config sim.Config, change rig.Change) sim.Result {
	config.Faults, config.Edits = sim.Faults{}, 0
	var c *cluster
	versions := map[process.ID]uint32{}
	c = newCluster(config, rig.Config{
		Limits: state.Limits{Sessions: 2, ResultBytes: 8, ReplyBytes: 8}, Change: change,
		Part: replica.Config{ImageBytes: 512, Silence: moment, TermTimeout: 4 * moment},
		Clock: func(h seasons.Host) time.Time {
			return c.clock().Add(-time.Duration(h.Net.Self()) * moment)
		},
		Version: func(h seasons.Host) uint32 { return versions[h.Net.Self()] },
	}, 0, nil)
	return c.play(func() {
		c.cast()
		s.story(c, versions)
	})
}

// win lets a process campaign, and returns its term.
func (c *cluster) win(p process.ID) uint64 {
	c.at(p, (*rig.Replica).Campaign)
	if !c.Await(c.config.Bound, func() bool { return c.replicas[p].Term() > 0 }) {
		c.Fail(Progress, "%v campaigns alone, and gets no term", p)
	}
	return c.replicas[p].Term()
}

func lateCommand(c *cluster, _ map[process.ID]uint32) {
	old := c.win(c.third)
	c.do(c.third, c.inTerm(old))
	c.pass(moment)
	c.World.Isolate(c.third, true)
	c.submit(c.third, nil, c.inTerm(old))
	c.do(c.second, c.inTerm(c.win(c.second)))
	c.World.Isolate(c.third, false)
}

// lateLeader has no campaign. Another process need not take over: in some variants, one alone can go on.
func lateLeader(c *cluster, _ map[process.ID]uint32) {
	write := func(processes ...process.ID) (applied bool) {
		for tries := 0; tries < 16 && !applied; tries++ {
			for _, p := range processes {
				c.asLeader(p, func(o state.Outcome) { applied = applied || o.Status == state.Applied })
			}
			c.Await(moment, func() bool { return applied })
		}
		return applied
	}
	c.do(c.leader, c.entry(state.Ticket{})) // Its stamp lets terms begin.
	if !write(c.leader, c.second, c.third) {
		return // Among liars, terms begin only with a campaign.
	}
	c.World.Isolate(c.leader, true)
	c.asLeader(c.leader, nil)
	write(c.second, c.third)
	c.World.Isolate(c.leader, false)
}

func steadyHolder(c *cluster, _ map[process.ID]uint32) {
	term := c.win(c.second)
	c.at(c.third, (*rig.Replica).Campaign)
	c.World.Cut(c.second, c.third, true)
	c.pass(8 * moment)
	// A process that can go on alone cannot tell its isolation from a crash of all others.
	c.World.Isolate(c.third, c.config.Variant.Correct(3) > 1)
	c.pass(8 * moment)
	c.World.Isolate(c.third, false)
	c.pass(8 * moment)
	if c.replicas[c.second].Term() != term {
		c.Fail(Steady, "%v has lost term %d, although %v has always heard it", c.second, term, c.leader)
	}
}

func upgrade(c *cluster, versions map[process.ID]uint32) {
	restart := func(p process.ID, version uint32) {
		versions[p] = version
		c.World.Crash(p)
		c.World.Start(p)
		c.pass(3 * moment)
	}
	for _, p := range []process.ID{c.leader, c.second, c.third} {
		restart(p, 1)
		c.do(p, c.entry(state.Ticket{}))
		if c.config.Variant.Liars == nil && c.replicas[p].Agreed().Time == 0 {
			c.Fail(rig.Agreed, "%v has a clock, but its command has got no time", p)
		}
	}
	if c.replicas[c.third].Agreed().Version != 1 {
		c.Fail(Progress, "all replicas have version 1, but it is not in force")
	}
	restart(c.third, 0)
	if c.replicas[c.third].TooOld() == nil {
		c.Fail(rig.Agreed, "%v runs with version 0, but version 1 is in force", c.third)
	}
	restart(c.third, 1)
}

func restartInTerm(c *cluster, _ map[process.ID]uint32) {
	term := c.win(c.second)
	c.do(c.second, c.inTerm(term))
	c.truncateAll()
	c.restart(c.third)
}
