package explore

import (
	"fmt"
	"math/rand/v2"
	"slices"
)

// visitLying calls visit with each state of a search with a liar.
func visitLying(c Config, visit func(l *lying, s state)) {
	l := newLying(newSearch(c))
	first, _ := l.initial(nil)
	visited, frontier := map[Hash]bool{}, []state{first}
	for len(frontier) > 0 {
		s := frontier[len(frontier)-1]
		frontier = frontier[:len(frontier)-1]
		if h, _ := l.hash(s, nil); !visited[h] {
			visited[h] = true
			visit(l, s)
			l.choices(s, func(c choice) {
				next, _ := l.after(s, c, nil)
				frontier = append(frontier, next)
			})
		}
	}
}

// LyingOrbits visits all states without symmetry. It counts them, and those that differ in more than names.
func LyingOrbits(c Config) (states, orbits int) {
	symmetric, different := newLying(newSearch(c)), map[Hash]bool{}
	c.Reductions.Symmetry = false
	visitLying(c, func(l *lying, s state) {
		l.alike = symmetric.alike
		h, _ := l.hash(s, nil)
		l.alike = nil
		states, different[h] = states+1, true
	})
	return states, len(different)
}

// deeds are the messages of each correct process, and the decided values.
type deeds struct {
	said    [maxWithLiar][maxViews][kinds]set
	decided set
}

func (d *deeds) within(o *deeds) bool {
	for p := range d.said {
		for view := range d.said[p] {
			for k, said := range d.said[p][view] {
				if said&^o.said[p][view][k] != 0 {
					return false
				}
			}
		}
	}
	return d.decided&^o.decided == 0
}

// Beyond does random runs of one model without the reductions of a search. Processes keep their memory, sets
// of messages arrive in parts, and fsyncs end at any time. It returns the deeds of a run that no state of the
// other model includes, and how many runs have decided.
func Beyond(runs, searched Config, seeds uint64) (uncovered string, decided int) {
	runs.Reductions.Symmetry, searched.Reductions.Symmetry = false, false
	var all []deeds
	visitLying(searched, func(l *lying, s state) {
		d := deeds{decided: set(s[len(l.correct)])}
		for i := range l.correct {
			d.said[i] = l.stances.at(s[i]).said
		}
		all = append(all, d)
	})
	l := newLying(newSearch(runs))
	for seed := range seeds {
		d := l.wander(rand.New(rand.NewPCG(seed, 0)))
		if !slices.ContainsFunc(all, func(o deeds) bool { return d.within(&o) }) {
			return fmt.Sprintf("seed %d: %v", seed, d), decided
		}
		if d.decided != 0 {
			decided++
		}
	}
	return "", decided
}

// wander is one run of Beyond.
func (l *lying) wander(random *rand.Rand) (d deeds) {
	s, _ := l.initial(nil)
	var steps []*liarStep
	for i := range l.correct {
		steps = append(steps, l.stepOf(l.stances.at(s[i]), offer{}, nil))
	}
	for range 400 {
		i, w := random.IntN(len(steps)), l.worldOf(s)
		step, t := steps[i], topic{kind(random.IntN(int(kinds))), uint8(random.IntN(len(l.Views)))}
		offers := l.offered.get(
			offersKey{l.keyOf(&w, w.stances[i], t), l.correct[i], step.said[t.view][t.kind]},
			func() []offer { return l.offers(&w, w.stances[i], t) },
		)
		switch o := offers[random.IntN(len(offers))]; {
		case step.host.store.puts() > 0 && random.IntN(2) == 0:
			step.host.store.commit(step.host)
		case o.call == nil:
			for _, m := range o.letters {
				if random.IntN(4) > 0 {
					step.receive(m.from, m.body)
				}
			}
		case random.IntN(5) == 0:
			o.call(step.running)
		}
		if step.flush(); step.said != d.said[i] {
			s[i] = step.end(survives).to.id
		}
		d.said[i], d.decided = step.said, d.decided|step.decides
	}
	return d
}
