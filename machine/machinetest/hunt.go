package machinetest

import (
	"math/rand/v2"
	"slices"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// Hunt does the random run of a seed. It has three calls for each of c.Broadcasts. The trace may be nil.
func Hunt(c sim.Config, change rig.Change, seed uint64, trace *sim.Trace) sim.Result {
	replicas := draw(seed, c.Processes, change)
	h := &hunt{edited: c.Edited(seed)}
	if deviates := replicas.Deviates; deviates != nil {
		replicas.Deviates = func(p process.ID, n int) bool { return h.spare() && deviates(p, n) }
	}
	terms := hasTerms(seed, change) || c.Joins && seed%4 > 1
	if terms {
		h.drawTerms(&replicas, seed, c.Processes)
		h.drawClocks(&replicas, seed, c)
	}
	if terms && c.Joins {
		ageNewcomers(&replicas, seed, c.Processes)
	}
	h.cluster = newCluster(c, replicas, seed, trace)
	if h.slowDown(); c.Joins {
		h.slowNewcomers()
	}
	h.World.Volatile = h.World.Volatile && h.Random.IntN(2) == 0
	h.sometimes(3*c.Broadcasts, h.call)
	h.sometimes(h.Random.IntN(4), h.truncate)
	if c.Faults.Partitions {
		h.sometimes(h.Random.IntN(3), h.exile)
	}
	if c.Faults.Disks && c.Variant.Storage == seasons.Stable && h.Random.IntN(3) == 0 {
		h.harm()
	}
	if terms {
		h.work()
	}
	if terms && hasLeaders(seed) {
		h.lead()
	}
	if terms && !c.Joins { // The checks of the steward assume that the faults have ended.
		h.encore = h.endure
	}
	return h.play(func() { h.pass(c.Duration) })
}

// draw chooses the machine and its limits. They are tiny, so that short runs reach them.
func draw(seed uint64, processes int, change rig.Change) rig.Config {
	random := rand.New(rand.NewPCG(seed, 7))
	flushes := random.Float64()
	c := rig.Config{
		Durable: random.IntN(2) == 0, Change: change,
		Limits: state.Limits{
			Sessions: 2 + random.IntN(3), ResultBytes: 3 + random.IntN(4), ReplyBytes: 4 + random.IntN(12),
		},
		Part: replica.Config{
			ImageBytes: 1 + random.Int64N(600), RetainBytes: random.Int64N(2) * random.Int64N(600),
			Silence: time.Duration(20+random.IntN(100)) * time.Millisecond,
		},
		Flushes: func() bool { return random.Float64() < flushes },
	}
	if random.IntN(6) == 0 {
		deviant, command := process.ID(1+random.IntN(processes)), 1+random.IntN(30)
		c.Deviates = func(p process.ID, n int) bool { return p == deviant && n == command }
	}
	return c
}

// hunt is the random calls of a run, and the faults that only machines have.
type hunt struct {
	*cluster
	sessions [3]state.Entry // The entry that each caller with a session repeats, until it hears the outcome.
	edited   bool
	lost     register.Instance // In a run with edits, harm has taken states up to this instance.
}

// spare reports whether the run can bear a replica without a sound state. Among liars that counts as one
// of the faults, because an image needs several replicas.
func (h *hunt) spare() bool {
	return h.config.Variant.Liars == nil || h.config.Liars == 0 && !slices.ContainsFunc(h.World.All(), h.Gone)
}

func (h *hunt) within(most time.Duration) time.Duration {
	return time.Duration(h.Random.Int64N(int64(max(most, 1))))
}

func (h *hunt) anyone() process.ID {
	keepers := h.correct(h.Present())
	return keepers[h.Random.IntN(len(keepers))]
}

// sometimes calls do so many times before the faults heal, each time with some replica.
func (h *hunt) sometimes(times int, do func(p process.ID)) {
	for range times {
		h.World.At(h.within(h.config.Duration), func() {
			if !h.Healed() {
				do(h.anyone())
			}
		})
	}
}

// slowDown draws the time of each kind of work at each process. In some runs, work provokes crashes.
func (h *hunt) slowDown() {
	most := make([][rig.GiveUp + 1]time.Duration, len(h.World.All()))
	for p := range most {
		for w := range most[p] {
			most[p][w] = time.Millisecond + h.within(40*time.Millisecond)*time.Duration(h.Random.IntN(5)/4)
		}
		most[p][rig.GiveUp] *= 10 // A long wait lets the replica itself leave a peer that is down.
	}
	fragile := h.Random.IntN(3) == 0
	h.restoring = func(p process.ID) {
		if h.Random.IntN(3) == 0 {
			h.World.At(0, func() { h.Crash(p) })
		}
	}
	h.delay = func(p process.ID, w rig.Work) time.Duration {
		if h.Healed() {
			return h.within(time.Millisecond)
		}
		delay, odds := h.within(most[p-1][w]), 100
		if r := h.replicas[p]; w != rig.Recover && r.Part().Lacks() {
			odds = 8
		}
		if fragile && h.Random.IntN(odds) == 0 {
			h.World.At(delay+h.within(2*time.Millisecond), func() { h.Crash(p) })
		}
		return delay
	}
}

// exile cuts a process off, often for so long that it needs an image. Its last calls still get out.
func (h *hunt) exile(p process.ID) {
	h.World.Deafen(p, true)
	h.call(p)
	h.World.At(h.within(40*time.Millisecond), func() {
		h.World.Isolate(p, !h.Healed())
		h.World.At(h.within(h.config.Duration*2/3), func() { h.World.Isolate(p, false) })
	})
}

// harm deletes and damages files, as long as one replica that stays can make up for them.
func (h *hunt) harm() {
	spared := h.anyone()
	survivable := func(r *rig.Replica) bool {
		if h.config.Variant.Liars != nil { // Here all others are spared.
			return r.Self() == spared && h.spare() && h.rig.Deviates == nil
		}
		lost := first(r)
		for _, i := range r.Folder().Images {
			lost = max(lost, i.Base.Next)
		}
		if h.edited {
			return h.findDonor(r, lost)
		}
		return r.Self() != spared && h.covers(spared, lost)
	}
	// A replica in memory reads its image only at a start. The last other state may leave before that.
	latent := h.edited && !h.rig.Durable
	h.emptied = func(r *rig.Replica) bool {
		harmed := r.Host().Incarnation > 1 && h.Random.IntN(2) == 0 && survivable(r)
		if harmed && latent && h.Random.IntN(2) == 0 {
			r.Damage()
			return false
		}
		return harmed
	}
	h.sometimes(2, h.Crash)
	h.sometimes(h.Random.IntN(12), func(p process.ID) {
		h.at(p, func(r *rig.Replica) {
			if latent {
				h.World.At(0, func() { h.Crash(p) })
			} else if survivable(r) {
				r.Damage()
			}
		})
	})
}

// covers reports whether a process is up, and has all instances below one durably.
func (h *hunt) covers(p process.ID, below register.Instance) bool {
	return !h.Gone(p) && h.World.Host(p).Up() &&
		register.Instance(h.replicas[p].Part().TOB().Progress().Stable) >= below
}

// findDonor reports whether another replica has a state that makes up for a lost one. That replica then never
// dies. An edit may remove it at once, so the members must keep it for as long as they need it (MC3).
func (h *hunt) findDonor(r *rig.Replica, lost register.Instance) (found bool) {
	lost = max(lost, h.lost)
	for _, p := range h.correct(h.Present()) {
		if o := h.replicas[p]; o != r && h.TakesPart(p) && h.covers(p, lost) && o.Applied() >= first(o) {
			h.lost = lost
			h.Protect(p)
			h.perhapsRemove(p)
			return true
		}
	}
	return false
}

// perhapsRemove may remove a process soon.
func (h *hunt) perhapsRemove(p process.ID) {
	if h.Random.IntN(2) == 0 {
		h.World.At(h.within(5*time.Millisecond), func() {
			if !h.Healed() && h.TakesPart(p) {
				h.Edit(p, tob.Edit{Remove: []process.ID{p}})
			}
		})
	}
}

// call is a read, a parcel of commands, or an attempt of a session.
func (h *hunt) call(p process.ID) {
	switch h.Random.IntN(4) {
	case 0:
		h.read(p)
	case 1:
		entries := make([]state.Entry, 1+h.Random.IntN(min(max(h.config.Together, 1), 3)))
		for i := range entries {
			entries[i] = h.entry(state.Ticket{})
		}
		h.submit(p, func(state.Outcome) { h.World.At(0, func() { h.read(h.anyone()) }) }, entries...)
	default:
		h.attempt(p, &h.sessions[h.Random.IntN(len(h.sessions))])
	}
}

// attempt submits the current entry of a session. Some outcomes do not reach the caller.
func (h *hunt) attempt(p process.ID, current *state.Entry) {
	current.Ticket.Nonce = nonce
	t := current.Ticket
	h.submit(p, func(o state.Outcome) {
		switch {
		case current.Ticket != t || h.Random.IntN(4) == 0:
		case o.Status == state.Expired:
			*current = state.Entry{}
		case t.Sequence == 0:
			*current = h.entry(state.Opened(nonce, o.Value))
		default:
			t.Sequence++
			*current = h.entry(t)
		}
	}, *current)
}
