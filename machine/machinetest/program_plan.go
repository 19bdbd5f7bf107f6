package machinetest

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/process"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// plan is all that the seed decides of a run of a program. Shrinking removes steps from it.
type plan struct {
	seed     uint64
	duration time.Duration // Of the steps and the faults.
	pace     int           // The machines' clock is so many times as fast as that of the protocol.
	upgrades bool          // The cluster begins with the previous version in force.
	steps    []step
	pinned   map[uint64][]byte // The steps with these dice have these commands, whatever the state is.
}

// step is something that happens to a run. It has dice of its own, so it outlasts the removal of others.
type step struct {
	act     act
	at      time.Duration
	process process.ID // A founder. In a run with edits, it stands for some process that is present.
	dice    uint64
}

type act uint8

const (
	actCommand act = iota
	actRetry       // A command in a session, which is sent twice.
	actJob
	actRead
	actImage
	actRestart
	actExile   // The process is cut off until it needs an image.
	actUpgrade // The process begins with the previous version, and restarts with the new one.

	// The others last for the whole run, and leave their details to the simulator.
	withImages
	withFailover
	withEdits
	withLoss
	withPartitions
	withCrashes
	withSlowness
)

// founders is the size of a cluster at its beginning.
const founders = 3

// fastestPace is the highest pace of a plan.
const fastestPace = 100_000

// duration is that of each plan.
func (s *subject) duration() time.Duration {
	return max(300*time.Millisecond, time.Duration(s.Commands)*6*time.Millisecond)
}

// plan draws the plan of a seed.
func (s *subject) plan(seed uint64) plan {
	random := rand.New(rand.NewPCG(seed, 13))
	p := plan{
		seed: seed, duration: s.duration(),
		pace: []int{1, 100, 10_000, fastestPace}[random.IntN(4)], upgrades: random.IntN(2) == 0,
	}
	add := func(a act, times int) { p.add(random, a, times) }
	for range s.Commands - random.IntN(s.Commands*3/4+1) {
		switch {
		case s.Job != nil && (s.Command == nil || random.IntN(3) == 0):
			add(actJob, 1)
		case random.IntN(5) == 0:
			add(actRetry, 1)
		default:
			add(actCommand, 1)
		}
		if s.Read != nil {
			add(actRead, random.IntN(2))
		}
	}
	add(actImage, 1+random.IntN(6))
	add(actRestart, random.IntN(5))
	add(actExile, random.IntN(3))
	if p.upgrades = p.upgrades && s.Old != nil; p.upgrades {
		for i := range process.ID(founders) {
			add(actUpgrade, 1)
			last := &p.steps[len(p.steps)-1]
			last.process, last.at = i+1, last.at*3/4 // The new version gets some time in force.
		}
	}
	slices.SortStableFunc(p.steps, func(a, b step) int { return cmp.Compare(a.at, b.at) })
	for a := withImages; a <= withSlowness; a++ {
		if random.IntN(2) == 0 || a == withEdits { // Only a third of the seeds can have edits.
			p.steps = append(p.steps, step{act: a})
		}
	}
	return p
}

// add draws some steps of one kind.
func (p *plan) add(random *rand.Rand, a act, times int) {
	const started = 15 * time.Millisecond
	for range times {
		at := started + time.Duration(random.Int64N(int64(p.duration-started)))
		p.steps = append(p.steps, step{a, at, process.ID(1 + random.IntN(founders)), random.Uint64()})
	}
}

func (p *plan) has(a act) bool {
	return slices.ContainsFunc(p.steps, func(s step) bool { return s.act == a })
}

// config describes the cluster, and the faults that the simulator draws.
func (p *plan) config() sim.Config {
	v, err := catalog.ByName(catalog.Default)
	if err != nil {
		panic(err)
	}
	c, lossy := sim.UsualConfig(v, founders), p.has(withLoss)
	c.Duration, c.Failover, c.Steps = p.duration, sim.NoSeeds, 0 // A program chooses the length.
	c.Faults = sim.Faults{
		Loss: lossy, Duplicates: lossy, Delay: lossy, Old: lossy,
		Partitions: p.has(withPartitions), Crashes: p.has(withCrashes), Disks: p.has(withSlowness),
	}
	if p.has(withFailover) {
		c.Failover = sim.AllSeeds
	}
	if !p.has(withEdits) {
		c.Edits = 0
	}
	return c
}
