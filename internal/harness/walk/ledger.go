package walk

import (
	"fmt"
	"slices"

	"paxon/register"
	"paxon/tob"
)

// view is the order as one process or backup has it: the values of each instance from first on. A machine
// has a list of values, and each counts as an instance.
type view struct {
	first     register.Instance
	instances [][]string
	moved     register.Instance // See tob.Restores.Moved.
}

func (v view) truncated() bool { return v.first > v.moved+1 }

func listed(values []string) view {
	v := view{first: 1}
	for _, value := range values {
		v.instances = append(v.instances, []string{value})
	}
	return v
}

// ledger has the one order of a cluster, as far as it was seen.
type ledger struct {
	order        map[register.Instance]sight
	places       map[string]tob.Position
	acknowledged []receipt
	unsent       []string // The values whose writes have failed without an effect.
	marks        []mark
}

// sight is the values of an instance, and who has shown them first.
type sight struct {
	values []string
	by     string
}

type receipt struct {
	at    tob.Position
	value string
}

// newLedger begins with the content of a backup, which counts as acknowledged.
func newLedger(backup view) *ledger {
	l := &ledger{order: map[register.Instance]sight{}, places: map[string]tob.Position{}}
	for i, values := range backup.instances {
		in := backup.first + register.Instance(i)
		l.order[in] = sight{values, "the backup"}
		for _, at := range positions(in, values) {
			l.acknowledge(at.at, at.value)
		}
	}
	return l
}

func positions(in register.Instance, values []string) (all []receipt) {
	at := tob.Position{Instance: in}
	for _, value := range values {
		all = append(all, receipt{at, value})
		at.Offset++
	}
	return all
}

func (l *ledger) acknowledge(at tob.Position, value string) {
	l.acknowledged = append(l.acknowledged, receipt{at, value})
}

// compare adds a view that was taken after all acknowledgements. It returns how that breaks OW1, or nil.
func (l *ledger) compare(who string, v view) error {
	has := map[receipt]bool{}
	for i, values := range v.instances {
		in := v.first + register.Instance(i)
		if before, seen := l.order[in]; !seen {
			l.order[in] = sight{values, who}
		} else if !slices.Equal(before.values, values) {
			return fmt.Errorf("%s has %v at %d, and %s has %v", who, values, in, before.by, before.values)
		}
		for _, r := range positions(in, values) {
			if at, seen := l.places[r.value]; seen && at != r.at {
				return fmt.Errorf("%s has %s at %v, which is at %v already", who, r.value, r.at, at)
			}
			l.places[r.value], has[r] = r.at, true
		}
	}
	for _, value := range l.unsent {
		if at, seen := l.places[value]; seen {
			return fmt.Errorf("%s is at %v, and its write has failed without an effect", value, at)
		}
	}
	for _, r := range l.acknowledged {
		if r.at.Instance >= v.first && !has[r] {
			return fmt.Errorf("%s lacks %s, which was acknowledged at %v", who, r.value, r.at)
		}
	}
	return nil
}
