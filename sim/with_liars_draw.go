package sim

import (
	"math/rand/v2"
	"slices"
	"time"

	"paxon/process"
	"paxon/sim/liar"
)

// encore is how long a run with liars goes on after the faults have healed, at least. The correct processes
// broadcast again in that time, and the liars go on lying.
const encore = 200 * time.Millisecond

// drawnLiars is what a run has drawn about its liars. It has a random source of its own.
type drawnLiars struct {
	random *rand.Rand
	liars  []process.ID
	lies   []liar.Lie    // Those of this run. A few kinds at a time reach further than all together.
	pause  time.Duration // The longest between two lies of one liar.
}

// drawLiars draws which processes lie, and how. A third of the runs with liars have no other fault, so that
// BT and BL apply from their start.
func (r *runner) drawLiars(seed uint64) {
	c := r.config
	if c.Liars == 0 {
		return
	}
	random := rng(seed, 9)
	p := &drawnLiars{random: random, pause: time.Duration(4<<random.IntN(5)) * time.Millisecond}
	order := random.Perm(c.Processes)
	if random.IntN(2) == 0 { // The first leaders lie.
		slices.Sort(order)
	}
	for _, i := range order[:c.Liars] {
		p.liars = append(p.liars, process.ID(i+1))
	}
	p.lies = slices.Clone(c.Lies)
	if p.lies == nil {
		p.lies = liar.Lies()
	}
	random.Shuffle(len(p.lies), func(i, j int) { p.lies[i], p.lies[j] = p.lies[j], p.lies[i] })
	if len(p.lies) > 0 {
		p.lies = p.lies[:1+random.IntN(1+random.IntN(len(p.lies)))]
	}
	if random.IntN(3) == 0 {
		r.faults = Faults{}.draw(random)
	}
	r.lying = p
}

// scheduleLies makes the liars, and puts their first lies and the broadcasts of the encore on the calendar.
func (r *runner) scheduleLies() {
	if r.lying == nil {
		return
	}
	random := r.lying.random
	for _, p := range r.lying.liars {
		r.record.note(Intervention{Act: ActLiar, Process: p})
		r.corrupt(p)
		if len(r.lying.lies) == 0 || random.IntN(3) == 0 {
			r.world.Host(p).double()
			r.repeat(p, 150*time.Millisecond, r.divideOne)
		}
		if len(r.lying.lies) > 0 {
			r.repeat(p, r.lying.pause, r.lieOnce)
		}
	}
	for range r.config.Broadcasts / 3 {
		r.world.At(r.config.Duration+1+r.within(encore), r.broadcast)
	}
}

// runEncore lets a run with liars go on after the faults have healed.
func (r *runner) runEncore() {
	if r.world.liars != 0 {
		r.loop(func() bool { return r.world.now >= r.config.Duration+encore })
	}
}

// repeat does something to a liar until the run ends, after pauses up to a length.
func (r *runner) repeat(p process.ID, pause time.Duration, do func(p process.ID)) {
	var again func(most time.Duration)
	again = func(most time.Duration) {
		r.world.At(1+time.Duration(r.lying.random.Int64N(int64(most))), func() {
			do(p)
			again(pause)
		})
	}
	again(min(pause, 20*time.Millisecond))
}

// divideOne draws the peers of a liar's twins. A process sees one of them, and sometimes both.
func (r *runner) divideOne(p process.ID) {
	i := Intervention{Act: ActTwins, Process: p}
	for _, q := range r.world.all {
		side := r.lying.random.IntN(5)
		for number := range i.Sees {
			if q != p && (side/2 == number || side == 4) {
				i.Sees[number] = append(i.Sees[number], q)
			}
		}
	}
	r.record.note(i)
	r.world.divide(i)
}

func (r *runner) lieOnce(p process.ID) {
	plan := liar.Draw(r.lying.random, r.lying.lies, r.monitor.options.Omega.Timeout)
	i := Intervention{Act: ActLie, Process: p, Lie: plan.Lie, Seed: plan.Seed, For: plan.For}
	r.record.note(i)
	r.world.lie(i)
}
