package machinetest

import (
	"slices"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// script is a story of three processes, which has no faults but its own.
type script struct {
	name     string
	story    func(c *cluster)
	deviates bool // The machine of the second process has another result for the second command.
	edits    bool // It changes the members.
}

func scripts() []script {
	return []script{
		{"trap A2: a retry meets an image that is behind the broadcast", retryAfterImage, false, false},
		{"trap A3: an emptied replica holds the only copy of a decision", emptiedWitness, false, false},
		{"trap A7: a command is retried at each process", retryEverywhere, false, false},
		{"trap A8: one machine has another result", deviate, true, false},
		{"trap A9: an image has forgotten the client of a waiting command", forgottenClient, false, false},
		{"a process stays down", stayDown, false, false},
		{"a process reads among members that were replaced", readAcrossChange, false, true},
		{"a member is away while all others are replaced", amongStrangers, false, true},
	}
}

// scriptable reports whether the assumptions allow the scripts.
func scriptable(c sim.Config) bool {
	v := c.Variant
	return c.Processes == 3 && c.Faults.Crashes && c.Faults.Partitions && v.Roles == nil &&
		v.Recovers && v.Storage == seasons.Stable && v.Crashes == nil && v.Correct(3) < 3
}

// moment is enough for a few heartbeats.
const moment = 40 * time.Millisecond

func (s script) run(config sim.Config, change rig.Change) sim.Result {
	config.Faults = sim.Faults{}
	var seed uint64
	for s.edits && !config.Edited(seed) {
		seed++
	}
	var c *cluster
	var deviates func(p process.ID, n int) bool
	if s.deviates {
		deviates = func(p process.ID, n int) bool { return p == c.second && n == 2 }
	}
	c = newCluster(config, rig.Config{
		Limits: state.Limits{Sessions: 2, ResultBytes: 8, ReplyBytes: 8},
		Change: change, Deviates: deviates,
		Part: replica.Config{ImageBytes: 512, Silence: moment},
	}, seed, nil)
	return c.play(func() {
		c.cast()
		s.story(c)
	})
}

// cast waits for the election, and gives each of the three processes its role in a script.
func (c *cluster) cast() {
	founders := []process.ID{1, 2, 3}
	leads := func(p process.ID) bool {
		leader, elected := c.replicas[1].Part().TOB().Leader.Leader()
		return elected && leader == p
	}
	c.pass(moment)
	at := 0
	if c.Await(c.config.Bound, func() bool { return slices.ContainsFunc(founders, leads) }) {
		at = slices.IndexFunc(founders, leads)
	}
	c.leader = founders[at]
	others := slices.Delete(founders, at, at+1)
	c.second, c.third = others[0], others[1]
}

// do submits an entry, and waits for its outcome.
func (c *cluster) do(p process.ID, e state.Entry) state.Outcome {
	outcome := state.Outcome{Status: state.Expired}
	c.submit(p, func(o state.Outcome) { outcome = o }, e)
	if !c.Await(c.config.Bound, func() bool { return c.waiting[c.replicas[p]] == 0 }) {
		c.Fail(Progress, "%v does not answer %q", p, e.Command)
	}
	return outcome
}

// write does some commands without a session, one after the other.
func (c *cluster) write(p process.ID, commands uint64) {
	for range commands {
		c.do(p, c.entry(state.Ticket{}))
	}
}

// inSession opens a session, and does its first command.
func (c *cluster) inSession(p process.ID) (e state.Entry) {
	if o := c.do(p, state.Entry{Ticket: state.Ticket{Nonce: nonce}}); o.Status == state.Applied {
		e = c.entry(state.Opened(nonce, o.Value))
		c.do(p, e)
	}
	return e
}

// retry repeats a command whose result is within the limits.
func (c *cluster) retry(p process.ID, e state.Entry) {
	if c.do(p, e).Status != state.Applied {
		c.Fail(rig.Once, "%v has no result for the retry of %s", p, e.Command)
	}
}

func (c *cluster) truncateAll() {
	c.pass(moment)
	for _, p := range c.keepers {
		c.truncate(p)
	}
	c.pass(moment)
}

func (c *cluster) restart(p process.ID) {
	c.World.Crash(p)
	c.World.Start(p)
	c.pass(2 * moment)
}

func retryAfterImage(c *cluster) {
	e, usual := c.inSession(c.second), c.delay
	c.delay = func(p process.ID, w rig.Work) time.Duration {
		if p == c.second && w == rig.Apply {
			return time.Hour
		}
		return usual(p, w)
	}
	c.write(c.third, c.Limits.CheckpointBatches)
	c.truncateAll()
	c.delay = usual
	c.restart(c.second)
	c.retry(c.second, e)
}

func emptiedWitness(c *cluster) {
	c.write(c.leader, 2)
	c.truncateAll()
	before := c.delivered()
	c.World.Cut(c.leader, c.third, true)
	c.submit(c.leader, nil, c.entry(state.Ticket{}))
	c.Await(c.config.Bound, func() bool { return c.delivered() > before })
	c.World.Isolate(c.leader, true)
	c.emptied = func(*rig.Replica) bool { return true }
	c.restart(c.second)
	c.write(c.third, 1)
}

func retryEverywhere(c *cluster) {
	e := c.inSession(c.leader)
	for _, p := range c.keepers {
		c.retry(p, e)
	}
}

func deviate(c *cluster) {
	c.submit(c.leader, nil, c.entry(state.Ticket{}), c.entry(state.Ticket{}), c.entry(state.Ticket{}))
	c.write(c.leader, 2)
	if r := c.replicas[c.second]; !c.Await(c.config.Bound, r.Stopped) || !r.Difference().Exact {
		c.Fail(rig.Detection, "%v has not stopped with the exact position of its command", c.second)
	}
}

func forgottenClient(c *cluster) {
	c.World.Deafen(c.third, true)
	c.submit(c.third, nil, c.entry(state.Ticket{}))
	c.pass(moment / 4)
	c.World.Isolate(c.third, true)
	c.write(c.leader, 2*c.Limits.ClientIdle)
	c.truncateAll()
}

func stayDown(c *cluster) {
	c.World.Crash(c.third)
	c.write(c.leader, 2)
	c.demand()
}

// readAcrossChange has the third read among the old members, while the new ones go on without them. The old
// ones stay as learners, and bring the third up to the instance that they lack.
func readAcrossChange(c *cluster) {
	old, fresh := []process.ID{1, 2, 3}, []process.ID{4, 5, 6}
	c.CancelEdits()
	c.World.Isolate(c.third, true)
	c.Edit(c.leader, tob.Edit{Add: fresh, Learn: old})
	if c.pass(10 * moment); !c.TakesPart(4) {
		return // The variant has rejected the edit.
	}
	c.World.Isolate(c.third, false)
	for _, p := range old {
		for _, q := range fresh {
			c.World.Cut(p, q, true)
			c.World.Cut(q, p, true)
		}
	}
	c.World.Cut(c.leader, c.third, true)
	c.World.Cut(c.second, c.third, true)
	c.write(4, 1)
	c.World.Cut(c.leader, c.third, false)
	c.World.Cut(c.second, c.third, false)
	c.read(c.third)
	c.pass(5 * moment)
}

// amongStrangers makes newcomers begin with an image. The third then needs one from processes that it does
// not know.
func amongStrangers(c *cluster) {
	c.CancelEdits()
	c.write(c.leader, 2)
	c.World.Isolate(c.third, true)
	c.write(c.leader, 2)
	c.truncateAll()
	c.Edit(c.leader, tob.Edit{Add: []process.ID{4, 5}, Remove: []process.ID{c.leader, c.second}})
	if c.pass(15 * moment); c.TakesPart(4) {
		c.write(4, 2)
		c.truncateAll()
	}
}
