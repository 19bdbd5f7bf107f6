package walk

import (
	"fmt"
	"math/rand/v2"

	"paxon/process"
)

// rescueStream separates these draws from the others of a seed.
const rescueStream = 4

// salvageWords describes a Salvage, and is empty for another step.
func (s Step) salvageWords() (words string) {
	if s.Do != Salvage {
		return ""
	}
	writer := s.P.String()
	if s.Deposed {
		words = fmt.Sprintf("cut the leader %v off, and send it %d writes; ", s.P, window)
		writer = "another process"
	}
	if s.N > 0 {
		words += fmt.Sprintf("write %d times at %s; ", s.N, writer)
	}
	if s.Away > 0 {
		words += fmt.Sprintf("wait for %v; ", s.Away)
	}
	crash := "kill -9"
	if s.Unplugged {
		crash = "cut the power of"
	}
	survivors := without([]process.ID{s.P, s.Q}, 0)
	return words + fmt.Sprintf("%s %v; take a backup from each, and choose one", crash, survivors)
}

// withRescue is next, and then a story that ends with a Salvage. The walk keeps all its earlier steps.
func withRescue(seed uint64, next source) source {
	d := &drawer{Rand: rand.New(rand.NewPCG(seed, rescueStream))}
	begun := false
	return func(o *operator) (Step, bool) {
		if !begun {
			if s, more := next(o); more {
				return s, true
			}
			begun = true
			d.ahead = d.rescueStory(o)
		}
		if len(d.ahead) == 0 {
			return Step{}, false
		}
		return d.next(o)
	}
}

// rescueStory draws the steps that lead to a crash, and the Salvage.
func (d *drawer) rescueStory(o *operator) []Step {
	o.look()
	running := o.those(o.everybody(), (*host).runs)
	leader, _ := o.chiefs()
	last := Step{Do: Salvage, P: pick(d, running...), N: pick(d, 0, 2, 3), Unplugged: d.IntN(2) == 0}
	last.Away = pick(d, 0, lossWindow+linkDelay, lossWindow+linkDelay, glance)
	deposal := last
	deposal.P, deposal.N, deposal.Deposed = leader, pick(d, 1, 2), true
	deposal.Q = pick(d, without(o.those(o.now.Members, (*host).runs), leader)...)
	if !o.can(deposal) {
		deposal.Q = 0 // The variant may bear only one crash.
	}
	switch scene := d.IntN(6); {
	case scene < 2 && o.can(deposal):
		last.P = leader // It comes back, and learns what has taken the place of its votes.
		return []Step{deposal, {Do: Start, P: deposal.Q}, {Do: Start, P: leader, Haste: linkDelay}, last}
	case scene == 2 && !o.Tended:
		last.P = o.fresh() // The newcomer copies a truncated history, or gets a snapshot.
		return []Step{{Do: Truncate}, {Do: Flood}, {Do: Learn, P: last.P, Haste: heartbeat}, last}
	}
	return append(d.missedVotes(o, last.P, without(running, last.P, leader)), last)
}

// missedVotes draws an absence of a process. One of some others may then crash, so that a quorum needs the
// process as soon as it is back.
func (d *drawer) missedVotes(o *operator, absent process.ID, others []process.ID) []Step {
	if absent == 0 {
		return nil
	}
	steps := []Step{{Do: pick(d, Stop, Kill, PowerCut), P: absent}}
	if o.Subject != Broadcast && d.IntN(2) == 0 { // The process may then need a snapshot.
		steps = append(steps, Step{Do: pick(d, Flood, Truncate), Haste: linkDelay})
	}
	if other := pick(d, others...); other != 0 && d.IntN(2) == 0 {
		steps = append(steps, Step{Do: Kill, P: other, Haste: linkDelay})
	}
	return append(steps, Step{Do: Start, P: absent, Haste: linkDelay})
}
