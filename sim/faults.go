package sim

import (
	"math/rand/v2"
	"slices"
	"time"

	"paxon/process"
	"paxon/retransmit"
)

// Faults says which kinds of fault a run may have. Each run draws which of them it has and how
// strong they are, so that rare mixtures occur.
type Faults struct {
	Loss       bool // Messages are lost.
	Duplicates bool // Messages arrive more than once.
	Delay      bool // Messages are slow and overtake each other.
	Old        bool // Messages arrive a second time much later, even after crashes.
	Partitions bool // Links break, in one direction or in both.
	Crashes    bool // Processes crash, and recover if the variant does.
	Disks      bool // Disks are slow and stall.
}

// AllFaults is every kind.
func AllFaults() Faults { return Faults{true, true, true, true, true, true, true} }

// drawn is how strong the faults of one run are.
type drawn struct {
	loss, duplicates, old       float64 // Probabilities for each message.
	latency                     time.Duration
	disk                        time.Duration
	crashes, partitions, stalls int
	stalled                     map[process.ID]time.Duration // Until when.
	stalledDisks                []time.Duration              // Those that are shared.
	blackout                    bool                         // All processes crash together, at some time.
	down                        time.Duration                // How long a crash lasts, at most.
	truncations                 int                          // Of histories, by the application.
	padding                     int                          // Extra bytes of payloads.
	points                      []point                      // Crashes when storage is used.
}

func (f Faults) draw(random *rand.Rand) drawn {
	d := drawn{
		latency: time.Millisecond, disk: time.Millisecond,
		stalled: map[process.ID]time.Duration{},
	}
	d.truncations = random.IntN(8) / 4
	d.padding = random.IntN(4) / 3 * random.IntN(50)
	some := func(kind bool) bool { return kind && random.IntN(2) == 0 }
	if some(f.Loss) {
		d.loss = 0.3 * random.Float64()
	}
	if some(f.Duplicates) {
		d.duplicates = 0.3 * random.Float64()
	}
	if some(f.Delay) {
		d.latency = time.Duration(1+random.IntN(20)) * time.Millisecond
	}
	if some(f.Old) {
		d.old = 0.1 * random.Float64()
	}
	if some(f.Partitions) {
		d.partitions = 1 + random.IntN(6)
	}
	if some(f.Crashes) {
		d.crashes = 1 + random.IntN(6)*(1+random.IntN(4)/3*3)
		d.down = time.Duration(1+random.IntN(10)*random.IntN(11)) * time.Millisecond
		d.blackout = random.IntN(4) == 0
	}
	if some(f.Disks) {
		d.disk = time.Duration(1+random.IntN(15)) * time.Millisecond
		d.stalls = random.IntN(3)
	}
	return d
}

// Message is Driver.
func (r *runner) Message(from, to process.ID, packet retransmit.Packet) []time.Duration {
	arrivals := r.arrivals[:0]
	if r.healed {
		return append(arrivals, r.within(time.Millisecond))
	}
	if r.random.Float64() >= r.faults.loss {
		arrivals = append(arrivals, r.within(r.faults.latency))
	}
	if r.random.Float64() < r.faults.duplicates {
		arrivals = append(arrivals, r.within(2*r.faults.latency))
	}
	if r.random.Float64() < r.faults.old {
		arrivals = append(arrivals, r.within(r.config.Duration))
	}
	r.arrivals = r.aim.sent(from, to, packet.Body, arrivals)
	return r.arrivals
}

// Disk is Driver.
func (r *runner) Disk(p process.ID) time.Duration {
	if r.healed {
		return r.within(time.Millisecond)
	}
	r.used(p)
	return r.stalled(p) + r.within(r.faults.disk)
}

// stalled is for how long the disk of a process still hangs.
func (r *runner) stalled(p process.ID) time.Duration { return r.remaining(r.faults.stalled[p]) }

// remaining is for how long a fault that ends at some time still lasts.
func (r *runner) remaining(end time.Duration) time.Duration {
	if r.healed {
		return 0
	}
	return max(0, end-r.world.now)
}

// Survives is Driver.
func (r *runner) Survives(_ process.ID, underWay int) int {
	switch {
	case r.aim != nil && r.aim.wiping:
		return 0
	case r.point == nil:
		return r.random.IntN(underWay + 1)
	case r.point.durable:
		return underWay
	}
	return max(0, underWay-1)
}

// crashOne crashes one process, or all. They restart after a while, if the variant recovers.
func (r *runner) crashOne() {
	if r.faults.blackout && r.plan.recovers && r.random.IntN(3) == 0 {
		for _, p := range r.world.all {
			r.crash(p)
		}
		return
	}
	r.crash(r.anyone())
}

func (r *runner) crash(p process.ID) {
	r.crashFor(p, func() time.Duration { return r.within(r.faults.down) })
}

// crashFor crashes a process if the assumptions allow it. It draws the time until a restart only then.
func (r *runner) crashFor(p process.ID, draw func() time.Duration) {
	if !r.world.Host(p).up || !r.mayCrash(p) {
		return
	}
	r.fell(p)
	if !r.plan.recovers {
		r.record.note(Intervention{Act: ActCrash, Process: p})
		return
	}
	down := draw()
	r.record.note(Intervention{Act: ActCrash, Process: p, For: max(down, 1)})
	r.recover(p, down)
}

// fell crashes a process, as a fault.
func (r *runner) fell(p process.ID) {
	r.world.Crash(p)
	r.crashed[p] = true
	if r.edits != nil && !r.plan.recovers {
		r.gone[p] = true
	}
}

// mayStart says whether a process is down, and not for good.
func (r *runner) mayStart(p process.ID) bool {
	return !r.world.Host(p).up && (r.edits == nil || !r.gone[p] && !r.edits.left[p])
}

// start starts a process if it may, and reports whether it has.
func (r *runner) start(p process.ID) bool {
	if !r.mayStart(p) {
		return false
	}
	r.world.Start(p)
	return true
}

// recover restarts a process after a while, unless the faults have healed before.
func (r *runner) recover(p process.ID, down time.Duration) {
	r.unlessHealed(down, func() { r.start(p) })
	r.world.events.agenda.plan(Intervention{Act: ActStart, Process: p}, 0)
}

// mayCrash says whether the variant's assumptions still hold if p crashes.
func (r *runner) mayCrash(p process.ID) bool {
	t := &r.plan.tolerance
	if e := r.edits; e != nil {
		return e.tolerated(e.possible(), e.outage().with(p, !t.recovers))
	}
	if t.crashes != nil && !r.crashed[p] && len(r.crashed) >= t.crashes(r.config.Processes) {
		return false
	}
	return t.recovers || t.byNumber || t.progresses(r.world.all, slices.DeleteFunc(
		slices.Clone(r.world.all), func(q process.ID) bool { return q == p || r.crashed[q] }))
}

// partition cuts links for a while: all between two groups, or one direction of one link.
func (r *runner) partition() {
	var links []Link
	cut := func(from, to process.ID) { links = append(links, Link{from, to}) }
	if r.random.IntN(2) == 0 {
		if from, to := r.anyone(), r.anyone(); from != to {
			cut(from, to)
		}
	} else {
		r.split(cut)
	}
	length := r.within(150 * time.Millisecond)
	r.record.note(Intervention{Act: ActCut, Links: links, For: length})
	r.cut(links, length)
}

// cut breaks links, and mends them after a while.
func (r *runner) cut(links []Link, length time.Duration) {
	r.world.cutAll(links, true)
	r.world.At(length, func() { r.world.cutAll(links, false) })
	r.world.events.agenda.plan(Intervention{Act: ActMend, Links: links}, 0)
}

// cutAll breaks or mends some links.
func (w *World) cutAll(links []Link, broken bool) {
	for _, l := range links {
		w.Cut(l.From, l.To, broken)
	}
}

// split cuts all links between two groups, or all from the one to the other.
func (r *runner) split(cut func(from, to process.ID)) {
	side := r.random.Uint64()
	oneWay := r.random.IntN(3) == 0
	all := r.present()
	for _, p := range all {
		for _, q := range all {
			if side>>p&1 == 1 && side>>q&1 == 0 {
				cut(p, q)
				if !oneWay {
					cut(q, p)
				}
			}
		}
	}
}

// stall makes the disk of a process hang for a while.
func (r *runner) stall() { r.stallFor(r.anyone(), r.within(200*time.Millisecond)) }

func (r *runner) stallFor(p process.ID, length time.Duration) {
	r.record.note(Intervention{Act: ActStall, Process: p, For: length})
	r.faults.stalled[p] = r.world.now + length
}

// truncate drops delivered batches from the history of a process.
func (r *runner) truncate(p process.ID) {
	r.record.note(Intervention{Act: ActTruncate, Process: p})
	r.truncateAt(p)
}

func (r *runner) truncateAt(p process.ID) {
	if h := r.world.Host(p); h.up {
		_, next := h.History.Bounds()
		r.world.Call(p, func() { broadcastOf(h).Truncate(next) })
	}
}

// drawGone draws processes that stay down for good in the end. The variant makes progress without them.
func (r *runner) drawGone() {
	if !r.config.Faults.Crashes || !r.plan.recovers || r.random.IntN(2) == 0 {
		return
	}
	var spare []process.ID
	left := slices.DeleteFunc(slices.Clone(r.world.all), r.world.Lies)
	for _, i := range r.random.Perm(len(r.world.all)) {
		p := r.world.all[i]
		without := slices.DeleteFunc(slices.Clone(left), func(q process.ID) bool { return q == p })
		if r.plan.progresses(r.world.all, without) {
			spare, left = append(spare, p), without
		}
	}
	for _, p := range spare[:r.random.IntN(len(spare)+1)] {
		r.gone[p] = true
		r.record.note(Intervention{Act: ActGone, Process: p})
	}
}

// heal ends all faults. If processes recover, all are up from now on, except those that are gone. Messages
// in flight may still arrive late.
func (r *runner) heal() {
	r.healed = true
	if len(r.gone) > 0 {
		r.world.Marks.Make(SomeGone)
	}
	r.world.Trace.Event(r.world.now, TraceEvent{Event: "heal"})
	r.endUpsets()
	if r.monitor != nil { // A Storm has none.
		r.monitor.health.end()
	}
	for _, p := range r.world.all {
		for _, q := range r.world.all {
			r.world.Cut(p, q, false)
		}
		switch up := r.world.Host(p).up; {
		case up && r.gone[p] && r.mayCrash(p):
			r.world.Crash(p)
			r.crashed[p] = true
		case up || r.gone[p] || !r.edits.awaited(p):
		case r.plan.recovers, r.edits != nil && !r.crashed[p]:
			r.world.Start(p)
		}
	}
}

// FaultNames are the kinds of fault as WithFaults takes them, in the order of Faults. See also UpsetNames.
func FaultNames() []string {
	return []string{"loss", "duplicates", "delay", "old", "partitions", "crashes", "disks"}
}

// unlessHealed does something after a delay, unless the faults have healed by then.
func (r *runner) unlessHealed(delay time.Duration, do func()) {
	r.world.At(delay, func() {
		if !r.healed {
			do()
		}
	})
}
