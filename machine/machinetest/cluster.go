package machinetest

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// cluster is the replicas of one run, and their callers.
type cluster struct {
	*sim.Layered
	config   sim.Config
	rig      rig.Config
	keepers  []process.ID                       // The correct ones. In the end, of the last configuration.
	replicas map[process.ID]*rig.Replica        // The last incarnations.
	waiting  map[*rig.Replica]int               // Calls without an answer.
	asked    map[*rig.Replica]register.Instance // The last argument of Truncate.
	commands int
	// The roles in a script: the process that leads at its beginning, and the two others.
	leader, second, third process.ID
	// unchecked says that a wrong clock has stamped without a second witness.
	unchecked bool

	// delay is how long a piece of work takes.
	delay func(p process.ID, w rig.Work) time.Duration
	// restoring hears that a Durable machine is in the middle of Restore.
	restoring func(p process.ID)
	// emptied decides whether a starting process finds its files deleted.
	emptied func(r *rig.Replica) bool
	// encore follows all demands of a run in which a job works. It may be nil.
	encore func()
}

// nonce is that of all sessions.
const nonce = 1

// fetchTime is how long a fetch waits for its answer.
const fetchTime = 60 * time.Millisecond

func newCluster(config sim.Config, r rig.Config, seed uint64, trace *sim.Trace) *cluster {
	c := &cluster{
		config: config, rig: r, replicas: map[process.ID]*rig.Replica{}, waiting: map[*rig.Replica]int{},
		asked:     map[*rig.Replica]register.Instance{},
		delay:     func(process.ID, rig.Work) time.Duration { return time.Millisecond / 4 },
		restoring: func(process.ID) {},
		emptied:   func(*rig.Replica) bool { return false },
	}
	r.Emptied = func(h seasons.Host) bool { return c.emptied(rig.Of(h)) }
	r.Later = func(h seasons.Host, w rig.Work, do func()) {
		delay := c.delay(h.Net.Self(), w)
		if w == rig.GiveUp {
			delay += fetchTime
		}
		h.Clock.After(delay, do)
	}
	r.Change.Parts = c.equip
	if config.Liars > 0 {
		r.Lies = func(h seasons.Host) *rand.Rand {
			if !c.World.Lies(h.Net.Self()) {
				return nil
			}
			return rand.New(rand.NewPCG(c.Random.Uint64(), 0))
		}
	}
	declared := config.Variant.Properties
	config.Variant = rig.With(config.Variant, r)
	config.Variant.Properties = declared // The judges of the rig name their own.
	broadcast := config.Variant.Broadcast
	config.Variant.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		c.replicas[h.Net.Self()] = rig.Of(h)
		if h.Store == nil && !c.World.Volatile {
			parts.Disk = process.DiskOf[tob.Checkpoint](c.World.Host(h.Net.Self()).Store, 1)
		}
		return broadcast(h, parts)
	}
	c.Layered = sim.NewLayered(config, seed, trace)
	c.keepers = c.correct(c.World.All())
	return c
}

// correct are the processes with a replica that does not lie.
func (c *cluster) correct(among []process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(c.config.Variant.Roles.KeepersOf(among)), c.World.Lies)
}

// equip completes the capabilities of a replica. A real one has files even if its variant needs no storage.
func (c *cluster) equip(r *rig.Replica, p *rig.Parts) {
	if p.Disk == nil {
		p.Disk = process.DiskOf[rig.Folder](c.World.Host(r.Self()).Store, 2)
	}
	write := p.Write
	p.Write = func(d rig.Data) {
		if write(d); d.Ledger == rig.HalfRestored {
			c.restoring(r.Self())
		}
	}
	if change := c.rig.Change.Parts; change != nil {
		change(r, p)
	}
}

// play runs a story, heals all faults, and demands progress.
func (c *cluster) play(story func()) sim.Result {
	c.Guard(func() {
		story()
		c.finish()
	})
	return c.Result()
}

func (c *cluster) finish() {
	c.Heal()
	if c.outlived() {
		c.pass(c.config.Duration) // The others must decide nothing anew.
	} else if c.DemandEdits() {
		c.enrol()
		if c.demand(); c.rig.Part.TermTimeout > 0 && c.demandTerm() && c.encore != nil {
			c.encore()
		}
	}
	c.demandNear()
}

// enrol makes the keepers those of the last configuration.
func (c *cluster) enrol() {
	outside := func(p process.ID) bool { return !c.TakesPart(p) }
	c.keepers = slices.DeleteFunc(c.correct(c.World.All()), outside)
}

// outlived reports whether the run has left the assumptions of Summer. A majority of the members stays down
// with instances that all others lack, and the shared disks have dropped these.
func (c *cluster) outlived() bool {
	next := c.delivered()
	if !c.config.Variant.Disks || !c.World.Disks.Fenced(uint64(next)) {
		return false
	}
	lacks := func(p process.ID) bool {
		r := c.replicas[p]
		return r == nil || r.Part().TOB().Progress().Stable <= uint64(next)
	}
	return slices.ContainsFunc(c.World.All(), func(p process.ID) bool {
		if lacks(p) {
			return false
		}
		members := c.replicas[p].Part().TOB().Configurations.Current().Members
		return len(slices.DeleteFunc(slices.Clone(members), lacks)) >= process.Majority(len(members))
	})
}

// pass lets some time pass.
func (c *cluster) pass(d time.Duration) { c.Await(d, func() bool { return false }) }

// up yields the replicas whose processes are up. One that is too old would have ended its process.
func (c *cluster) up() iter.Seq[*rig.Replica] {
	return func(yield func(*rig.Replica) bool) {
		for _, p := range c.keepers {
			if c.World.Host(p).Up() && c.replicas[p].TooOld() == nil && !yield(c.replicas[p]) {
				return
			}
		}
	}
}

// at calls do on the event loop of a process, if that is up.
func (c *cluster) at(p process.ID, do func(r *rig.Replica)) {
	c.World.Call(p, func() { do(c.replicas[p]) })
}

// entry makes a new command.
func (c *cluster) entry(t state.Ticket) state.Entry {
	c.commands++
	return state.Entry{Ticket: t, Command: fmt.Append([]byte("c"), c.commands)}
}

// submit hands a parcel to a process. Done may be nil, and gets the outcome of the first entry if it has one.
func (c *cluster) submit(p process.ID, done func(state.Outcome), entries ...state.Entry) {
	c.at(p, func(r *rig.Replica) {
		if r.Submit(entries, func(outcomes []state.Outcome) {
			if c.waiting[r]--; done != nil && len(outcomes) > 0 {
				done(outcomes[0])
			}
		}) {
			c.waiting[r]++
		}
	})
}

func (c *cluster) read(p process.ID) {
	c.at(p, func(r *rig.Replica) {
		if r.Read(func() { c.waiting[r]-- }) {
			c.waiting[r]++
		}
	})
}

// truncate makes a process save its machine and drop its history.
func (c *cluster) truncate(p process.ID) {
	c.at(p, func(r *rig.Replica) {
		if r.Serving() {
			c.asked[r] = r.Applied()
			r.Part().Truncate(r.Applied())
		}
	})
}
