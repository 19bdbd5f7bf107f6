package walk

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/process"
)

// A walk draws so many steps.
const fewestSteps, mostSteps = 5, 14

// mostTries ends a walk whose variant leaves out all steps that are possible.
const mostTries = 1000

// drawer draws the steps of a walk, each from those that are possible after the last.
type drawer struct {
	*rand.Rand
	left  int
	urn   []Kind // Each kind as often as its weight.
	ahead []Step // The rest of a story.
}

func pick[T any](d *drawer, from ...T) (one T) {
	if len(from) > 0 {
		one = from[d.IntN(len(from))]
	}
	return one
}

// fill draws the number and the kinds of the steps. Each walk lacks some kinds, so that rare mixtures occur.
// It has one that is always possible.
func (d *drawer) fill(possible Kind, weights []int) {
	for kind, weight := range weights {
		if Kind(kind) == possible || d.IntN(4) > 0 {
			d.urn = append(d.urn, slices.Repeat([]Kind{Kind(kind)}, weight)...)
		}
	}
	d.left = fewestSteps + d.IntN(mostSteps-fewestSteps+1)
}

// setting draws the cluster, and the kinds of this walk.
func (d *drawer) setting() Setting {
	d.fill(MoveAll, []int{
		Start: 1, Stop: 2, Kill: 4, PowerCut: 4, Lose: 2, Empty: 6, Flood: 4, Truncate: 2,
		Add: 5, Learn: 2, Replace: 6, ReplaceAll: 2, Remove: 6, Cancel: 1, Lead: 2, Window: 1, Clients: 1,
		Announce: 1, Mistype: 3, Move: 3, MoveAll: 2, Backup: 2, Salvage: 1, Restore: 2, Leftover: 1,
		Cycle: 3,
	})
	return Setting{
		Subject:  pick(d, Broadcast, Broadcast, Machine, Store),
		Founders: pick(d, 1, 2, 2, 3, 3, 3, 3, 3, 4, 5), Retain: d.IntN(2) == 0,
	}
}

// source gives the next step of a walk, until there is no more.
type source func(*operator) (s Step, more bool)

// next draws a step. With Registers, the steps of a story do not count.
func (d *drawer) next(o *operator) (s Step, more bool) {
	if len(d.ahead) == 0 || o.Subject != Registers {
		d.left--
	}
	if len(d.ahead) > 0 {
		s, d.ahead = d.ahead[0], d.ahead[1:]
		return s, true
	}
	step, story := d.step, d.story
	if o.Tended {
		step, story = d.tendedStep, d.tendedStory
	} else if o.Subject == Registers {
		step, story = d.stepOnRegisters, d.storyOnRegisters
	}
	o.look()
	for tries := 0; d.left >= 0 && tries < mostTries; tries++ {
		s = step(o)
		if s.is(Throttle, Burst) {
			leader, _ := o.chiefs()
			s = d.slowStep(s.Do, cmp.Or(leader, s.P), s.P)
		}
		if o.can(s) {
			return story(o, s), true
		}
	}
	return Step{}, false
}

// with adds one step, which comes after a drawn number of steps, as soon as it is possible. Its draws have
// a stream of their own, so the other choices of a seed stay.
func (next source) with(seed, stream uint64, draw func(*drawer, *operator) Step) source {
	d := &drawer{Rand: rand.New(rand.NewPCG(seed, stream))}
	before := d.IntN(fewestSteps)
	taken := false
	return func(o *operator) (Step, bool) {
		if taken || before > 0 {
			before--
			return next(o)
		}
		if s := draw(d, o); o.can(s) {
			taken = true
			return s, true
		}
		return next(o)
	}
}

// step draws a step, which may be impossible. An operator tends to mend what is wrong.
func (d *drawer) step(o *operator) Step {
	fresh := o.fresh()
	arrival := pick(d, Comes, Comes, Comes, Sparse, Sparse, Late, Late, Mistyped)
	down := o.those(o.everybody(), func(h *host) bool { return !h.runs() && !h.gone })
	switch {
	case len(down) > 0 && (d.IntN(5) == 0 || !o.owes() && d.IntN(4) > 0):
		return Step{Do: Start, P: pick(d, down...), Haste: d.haste()}
	case o.now.Target != nil && d.IntN(5) < 2:
		absent := o.those(o.now.Target, func(h *host) bool { return !h.able() })
		p := pick(d, absent...)
		another := Step{Do: Replace, P: p, Q: fresh, N: arrival}
		return pick(d, Step{Do: Cancel}, Step{Do: Remove, P: p}, another)
	}
	s := Step{Do: pick(d, d.urn...), P: pick(d, o.everybody()...), Haste: d.haste()}
	if s.Do >= Add && s.Do <= Move {
		s.At, s.Busy = pick(d, o.staying()...), d.busy()
	}
	return d.details(o, s, fresh, arrival)
}

// details draws what the kind of a step needs.
func (d *drawer) details(o *operator, s Step, fresh process.ID, arrival int) Step {
	switch s.Do {
	case Start:
		s.P = pick(d, o.all()...).id
	case Kill, PowerCut:
		if s.P, s.Busy = pick(d, s.P, s.P, s.P, 0), d.busy(); s.Busy > 0 {
			s.At = pick(d, o.staying()...)
		}
	case Add, Learn:
		if s.N = Known; d.IntN(4) > 0 {
			s.P, s.N = fresh, arrival
		}
		if s.Do == Add && s.P == fresh {
			s.Q = pick(d, 0, 0, fresh+1)
		}
	case Remove:
		s.Q = pick(d, 0, 0, pick(d, o.staying()...))
	case ReplaceAll:
		s.P, s.Q, s.N = 0, fresh, arrival
	case Replace:
		s.Q, s.N = fresh, arrival
	case Window, Clients:
		s.P, s.N = 0, 1+d.IntN(2*window)
	case Move:
		s.N = d.IntN(2)
	case Cycle:
		s.N, s.Away = d.IntN(3), d.away()
	case Freeze:
		s.P = pick(d, o.now.Learners...)
	case Roll:
		s.Q, s.N = pick(d, o.now.Members...), pick(d, window-1, 3*window)
	case RotHistory, RotSnapshot:
		s.Q, s.N, s.Haste = pick(d, 0, pick(d, o.now.Members...)), d.IntN(2), 0
	case Evict:
		s.Q = pick(d, 0, 0, fresh)
	case MoveAll, Leftover:
		s.P, s.N = 0, d.IntN(2)
	case Restore:
		s.P, s.N = 0, pick(d, 1, 1, 2, 3)
	case Flood, Truncate, Cancel, Wait:
		s.P = 0
	default:
	}
	return s
}

// haste is mostly 0. Otherwise it ends within a round trip, or within the heartbeats of an edit.
func (d *drawer) haste() time.Duration {
	if d.IntN(5) > 0 {
		return 0
	}
	return pick(d, linkDelay, heartbeat/2) * time.Duration(1+d.IntN(10))
}

// busy is mostly 0. Otherwise it ends within the first two writes.
func (d *drawer) busy() time.Duration {
	if d.IntN(3) > 0 {
		return 0
	}
	return linkDelay / 2 * time.Duration(1+d.IntN(16))
}

// away may end before a suspicion, or during a demotion.
func (d *drawer) away() time.Duration {
	return pick(d, 0, absence, absence/60*time.Duration(1+d.IntN(60)))
}

// story lets half of some steps begin a longer story of the manual. It returns the first step.
func (d *drawer) story(o *operator, s Step) Step {
	if d.IntN(2) == 0 {
		return s
	}
	other := pick(d, o.those(o.now.Members, func(h *host) bool { return h.id != s.P })...)
	fresh := o.fresh()
	switch founders := pick(d, 1, 1, 2, 3); {
	case (s.Do == Kill || s.Do == Stop) && s.P != 0 && o.Retain: // It stays away for long.
		s.Haste, d.ahead = 0, []Step{{Do: Flood}, {Do: Start, P: s.P, Haste: d.haste()}}
	case s.is(Add, Replace) && s.N == Late:
		d.ahead = []Step{{Do: Cancel}}
	case s.Do == Lose:
		d.ahead = []Step{{Do: Replace, P: s.P, Q: fresh, Haste: d.haste()}}
	case s.Do == Empty: // The operator goes on while it fetches an image.
		s.Haste = linkDelay
		d.ahead = []Step{s, pick(d, Step{Do: Remove, P: other}, Step{Do: Replace, P: other, Q: fresh})}
		return Step{Do: pick(d, Flood, Truncate)}
	case s.Do == Backup || s.Do == Salvage:
		d.ahead = []Step{{Do: Restore, N: founders}, {Do: Add, P: process.ID(founders + 1)}}
	}
	return s
}
