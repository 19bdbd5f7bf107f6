package machinetest

import (
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// script is a story of three processes, which has no faults but its own. At its beginning p1 leads.
type script struct {
	name  string
	story func(c *cluster)
	// deviates is rig.Config.Deviates.
	deviates func(p process.ID, n int) bool
	edits    bool // It changes the members.
}

func scripts() []script {
	return []script{
		{"trap A2: a retry meets an image that is behind the broadcast", retryAfterImage, nil, false},
		{"trap A3: an emptied replica holds the only copy of a decision", emptiedWitness, nil, false},
		{"trap A7: a command is retried at each process", retryEverywhere, nil, false},
		{"trap A8: one machine has another result", deviate, func(p process.ID, n int) bool {
			return p == 2 && n == 2
		}, false},
		{"trap A9: an image has forgotten the client of a waiting command", forgottenClient, nil, false},
		{"a process stays down", stayDown, nil, false},
		{"a process reads among members that were replaced", readAcrossChange, nil, true},
		{"a member is away while all others are replaced", amongStrangers, nil, true},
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
	c := newCluster(config, rig.Config{
		Limits: state.Limits{Sessions: 2, ResultBytes: 8, ReplyBytes: 8},
		Change: change, Deviates: s.deviates,
		Part: replica.Config{ImageBytes: 512, Silence: moment},
	}, seed, nil)
	return c.play(func() {
		c.pass(moment)
		s.story(c)
	})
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
	e, usual := c.inSession(2), c.delay
	c.delay = func(p process.ID, w rig.Work) time.Duration {
		if p == 2 && w == rig.Apply {
			return time.Hour
		}
		return usual(p, w)
	}
	c.write(3, c.Limits.CheckpointBatches)
	c.truncateAll()
	c.delay = usual
	c.restart(2)
	c.retry(2, e)
}

func emptiedWitness(c *cluster) {
	c.write(1, 2)
	c.truncateAll()
	before := c.delivered()
	c.World.Cut(1, 3, true)
	c.submit(1, nil, c.entry(state.Ticket{}))
	c.Await(c.config.Bound, func() bool { return c.delivered() > before })
	c.isolate(1, true)
	c.emptied = func(*rig.Replica) bool { return true }
	c.restart(2)
	c.write(3, 1)
}

func retryEverywhere(c *cluster) {
	e := c.inSession(1)
	for _, p := range c.keepers {
		c.retry(p, e)
	}
}

func deviate(c *cluster) {
	c.submit(1, nil, c.entry(state.Ticket{}), c.entry(state.Ticket{}), c.entry(state.Ticket{}))
	c.write(1, 2)
	if r := c.replicas[2]; !c.Await(c.config.Bound, r.Stopped) || !r.Difference().Exact {
		c.Fail(rig.Detection, "p2 has not stopped with the exact position of its command")
	}
}

func forgottenClient(c *cluster) {
	c.deafen(3)
	c.submit(3, nil, c.entry(state.Ticket{}))
	c.pass(moment / 4)
	c.isolate(3, true)
	c.write(1, 2*c.Limits.ClientIdle)
	c.truncateAll()
}

func stayDown(c *cluster) {
	c.World.Crash(3)
	c.write(1, 2)
	c.demand()
}

// readAcrossChange has p3 read among the old members, while the new ones go on without them. The old ones
// stay as learners, and bring p3 up to the instance that they lack.
func readAcrossChange(c *cluster) {
	old, fresh := []process.ID{1, 2, 3}, []process.ID{4, 5, 6}
	c.CancelEdits()
	c.isolate(3, true)
	c.Edit(1, tob.Edit{Add: fresh, Learn: old})
	if c.pass(10 * moment); !c.TakesPart(4) {
		return // The variant has rejected the edit.
	}
	c.isolate(3, false)
	for _, p := range old {
		for _, q := range fresh {
			c.World.Cut(p, q, true)
			c.World.Cut(q, p, true)
		}
	}
	c.World.Cut(1, 3, true)
	c.World.Cut(2, 3, true)
	c.write(4, 1)
	c.World.Cut(1, 3, false)
	c.World.Cut(2, 3, false)
	c.read(3)
	c.pass(5 * moment)
}

// amongStrangers makes newcomers begin with an image. p3 then needs one from processes that it does not know.
func amongStrangers(c *cluster) {
	c.CancelEdits()
	c.write(1, 2)
	c.isolate(3, true)
	c.write(1, 2)
	c.truncateAll()
	c.Edit(1, tob.Edit{Add: []process.ID{4, 5}, Remove: []process.ID{1, 2}})
	if c.pass(15 * moment); c.TakesPart(4) {
		c.write(4, 2)
		c.truncateAll()
	}
}
