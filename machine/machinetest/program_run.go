package machinetest

import (
	"bytes"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/sim"
)

// run is one run of a program.
type run struct {
	*subject
	outcome
	cluster   *cluster
	plan      plan
	reference *reference
	durable   bool
	guests    map[process.ID]*guest   // The last incarnations.
	old       map[process.ID]bool     // These start with the previous version.
	drawn     map[string][]byte       // The commands, by name.
	awaits    map[*rig.Replica]uint64 // A command of this term is in flight.
	images    []*image
	reads     []reading
	doing     string // What the program's code is called for, if its process has not told that yet.
}

// outcome is what a run has shown.
type outcome struct {
	finding   *finding // Nil if all is well.
	commands  []command
	transfers []transfer
	thrown    map[uint64][]byte // The commands, by the dice of their steps.
	tally     tally
}

// tally counts what runs have done.
type tally struct{ applied, restores, starts, upgrades, terms int }

func (t *tally) add(o tally) {
	*t = tally{
		t.applied + o.applied, t.restores + o.restores, t.starts + o.starts, t.upgrades + o.upgrades,
		t.terms + o.terms,
	}
}

func (t *tally) text() string {
	return fmt.Sprintf("%d commands, %d restarts, %d restored images, %d upgrades, %d terms",
		t.applied, t.starts, t.restores, t.upgrades, t.terms)
}

// property is the name of all findings in the simulator.
const property = "the contract of a machine"

// play does the run of a plan. The trace may be nil.
func (s *subject) play(p plan, trace *sim.Trace) outcome {
	r := &run{
		subject: s, plan: p,
		guests: map[process.ID]*guest{}, old: map[process.ID]bool{}, drawn: map[string][]byte{},
	}
	r.thrown, r.awaits = map[uint64][]byte{}, map[*rig.Replica]uint64{}
	s.bubble(func() {
		r.prepare(trace)
		r.runCluster()
		if r.durable {
			r.guard(0, r.replayOnDisk)
		}
		if p.seed%2 == 1 {
			r.guard(0, r.replayYearsLater)
		}
	})
	if v := r.cluster.Result().Violation; v != nil && v.Property != property {
		r.finding = &finding{InPaxon, v.Error() + "\n" + v.Stack}
	}
	return r.outcome
}

// runCluster plays the story, and ends all machines.
func (r *run) runCluster() {
	defer r.close()
	r.guard(0, func() *finding {
		r.reference = r.subject.reference()
		_, r.durable = r.reference.machine.Machine.(state.Durable)
		return nil
	})
	r.cluster.Guard(r.story)
	r.guard(0, r.checkModel)
}

// replayYearsLater applies the commands again, as a replica does that replays its log. It restarts from an
// image in between, and years pass before each start. No machine is open meanwhile, because its tickers would
// fire all the time.
func (r *run) replayYearsLater() *finding {
	var i image
	of, cut := r.reference, int(r.plan.seed/2%uint64(len(r.commands)+1))
	r.sleep(years)
	if f := of.with(false, func(m *specimen) (f *finding) {
		if f = of.follow(m, cut); f == nil {
			i, f = of.imageOf(m, cut)
		}
		return f
	}); f != nil {
		return blame(f, f.mistake, "replays its commands years later, and")
	}
	r.sleep(years)
	r.transfers = append(r.transfers, transfer{image: i})
	return of.with(false, func(m *specimen) (f *finding) {
		if f = of.restore(m, i); f == nil {
			f = of.follow(m, len(r.commands))
		}
		if f != nil {
			f.detail = "restores an image years later, and " + f.detail
		}
		return f
	})
}

// prepare makes the cluster, and puts the steps on its calendar.
func (r *run) prepare(trace *sim.Trace) {
	p := r.plan
	replicas := rig.Config{
		Limits:  state.Limits{Sessions: 4, ResultBytes: 16, ReplyBytes: 64},
		Part:    replica.Config{ImageBytes: math.MaxInt32, Silence: 60 * time.Millisecond},
		Machine: r.host,
	}
	if p.has(withImages) {
		replicas.Part.ImageBytes = 1 + rand.New(rand.NewPCG(p.seed, 7)).Int64N(1500)
	}
	r.agree(&replicas)
	c := newCluster(p.config(), replicas, p.seed, trace)
	r.cluster, c.delay = c, calmDelay
	if p.has(withSlowness) {
		(&hunt{cluster: c}).slowDown()
	}
	for _, s := range p.steps {
		if s.act < withImages {
			r.old[s.process] = r.old[s.process] || s.act == actUpgrade
			c.World.At(s.at, func() { r.take(s) })
		}
	}
	c.World.At(0, r.campaign)
}

// calmDelay lets commands come between a Snapshot and the writing of its image.
func calmDelay(_ process.ID, w rig.Work) time.Duration {
	if w == rig.Save {
		return 12 * time.Millisecond
	}
	return time.Millisecond / 4
}

// story plays the steps, heals all faults, and lets the replicas catch up.
func (r *run) story() {
	c := r.cluster
	if c.pass(r.plan.duration); r.finding != nil {
		return
	}
	if c.Heal(); c.DemandEdits() {
		c.keepers = slices.DeleteFunc(slices.Clone(c.keepers), func(p process.ID) bool {
			return !c.TakesPart(p)
		})
		c.settle()
	}
}

// close ends the machines, and completes the outcome.
func (r *run) close() {
	r.calling.Lock()
	defer r.calling.Unlock()
	for _, p := range r.cluster.World.All() {
		if g := r.guests[p]; g != nil {
			g.own.close()
			r.tally.starts += int(r.cluster.World.Host(p).Incarnation()) - 1
		}
	}
	if r.reference != nil {
		r.reference.machine.close()
		r.commands = r.reference.commands
	}
	r.countAgreed()
}

// now moves the clock of the bubble to the time of the run, and returns that.
func (r *run) now() time.Time {
	const began = 946_684_800 // Each bubble begins in 2000.
	at := time.Unix(began, 0).Add(r.cluster.World.Now() * time.Duration(r.plan.pace))
	if r.t == nil {
		return at
	}
	time.Sleep(time.Until(at))
	return time.Now()
}

// guard calls code of the program for a process, or for none. A finding or a panic ends the run.
func (r *run) guard(p process.ID, call func() *finding) {
	if r.finding != nil {
		return
	}
	r.now()
	r.calling.Lock()
	defer r.calling.Unlock()
	r.doing = ""
	if v, _ := sim.Guard(func() { r.finding = call() }); v != nil {
		r.finding = found(Fails, "panics: %s\n%s", v.Detail, ownStack(v.Stack))
	}
	if f := r.finding; f != nil {
		if r.doing != "" {
			r.tell(p, "%s", r.doing)
		}
		who := "The program"
		if p != 0 {
			who = p.String()
		}
		f.detail = who + " " + f.detail
		r.cluster.Fail(property, "%s", f.detail)
	}
}

// tell adds what a process does for the program to the trace.
func (r *run) tell(p process.ID, format string, args ...any) {
	if w := r.cluster.World; w.Trace != nil {
		text := programFact + fmt.Sprintf(format, args...)
		w.Trace.Event(w.Now(), sim.TraceEvent{Event: "fact", Process: p, Text: text})
	}
	r.doing = ""
}

// lazy is bytes that are shown only if a run has a trace.
type lazy []byte

func (b lazy) String() string { return brief(b) }

// take takes a step.
func (r *run) take(s step) {
	c, p, random := r.cluster, s.process, rand.New(rand.NewPCG(s.dice, 0))
	if c.Healed() {
		return
	}
	if present := c.Present(); s.act != actUpgrade && len(c.World.All()) > founders {
		p = present[random.IntN(len(present))]
	}
	switch s.act {
	case actCommand:
		c.at(p, func(*rig.Replica) {
			if e, ok := r.draw(p, r.Command, s.dice, "calls"); ok {
				r.send(p, e)
			}
		})
	case actRetry:
		r.retry(p, s.dice, random)
	case actJob:
		r.work(s.dice)
	case actRead:
		r.read(p, s.dice)
	case actImage:
		c.truncate(p)
	case actExile:
		r.exile(p, time.Duration(40+random.IntN(80))*time.Millisecond)
	default:
		if r.old[p] = r.old[p] && s.act != actUpgrade; c.World.Host(p).Up() {
			c.World.Crash(p)
			c.World.Start(p)
		}
	}
}

// seen is the machine that the program sees at a process. The reference stands in for the previous version.
func (r *run) seen(p process.ID) *specimen {
	if g := r.guests[p]; !g.own.old {
		return g.own
	}
	return r.reference.machine
}

// draw lets the program draw a command at a process, twice. It returns the entry that stands for it.
func (r *run) draw(p process.ID, from generator, dice uint64, verb string) (e state.Entry, ok bool) {
	if !r.cluster.replicas[p].Serving() {
		return e, false
	}
	r.guard(p, func() *finding {
		once := func() []byte { return bytes.Clone(from(rand.New(rand.NewPCG(dice, 1)), r.seen(p).Machine)) }
		drawn, pinned := r.plan.pinned[dice]
		if !pinned {
			drawn = once()
			if again := once(); !bytes.Equal(drawn, again) {
				return found(Unseeded, "draws two commands from the same numbers and the same state:%s",
					contrast(string(again), string(drawn)))
			}
		}
		if ok = drawn != nil; ok {
			e = r.cluster.entry(state.Ticket{})
			r.drawn[string(e.Command)], r.thrown[dice] = drawn, drawn
			r.tell(p, "%s %s: %s", verb, e.Command, lazy(drawn))
		}
		return nil
	})
	return e, ok
}

// send submits an entry, after the current turn of its process.
func (r *run) send(p process.ID, e state.Entry) {
	r.cluster.World.At(0, func() { r.cluster.submit(p, nil, e) })
}

// retry opens a session, and sends a command in it. Its caller misses the answer, and asks another process.
func (r *run) retry(p process.ID, dice uint64, random *rand.Rand) {
	c := r.cluster
	c.submit(p, func(o state.Outcome) {
		e, ok := r.draw(p, r.Command, dice, "calls")
		if !ok {
			return
		}
		e.Ticket = state.Opened(nonce, o.Value)
		r.send(p, e)
		c.World.At(time.Duration(random.IntN(60))*time.Millisecond, func() {
			present := c.Present()
			if q := present[random.IntN(len(present))]; !c.Healed() && c.World.Host(q).Up() {
				r.tell(q, "retries %s", e.Command)
				r.send(q, e)
			}
		})
	}, state.Entry{Ticket: state.Ticket{Nonce: nonce}})
}

// exile cuts a process off for a while. Before its return, the others drop the history that it lacks.
func (r *run) exile(p process.ID, length time.Duration) {
	const dropping = 30 * time.Millisecond
	c := r.cluster
	c.World.Isolate(p, true)
	c.World.At(length, func() {
		for _, q := range c.Present() {
			if q != p && !c.Healed() {
				c.truncate(q)
			}
		}
	})
	c.World.At(length+dropping, func() { c.World.Isolate(p, false) })
}
