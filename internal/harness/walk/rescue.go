package walk

import (
	"cmp"
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
)

// This file has the rules for the directory of a crashed process.

// Rescues is the property of crashed directories.
const Rescues Property = "OW24 Rescues"

// remains is what the directory of a crashed process gives, and what it owes.
type remains struct {
	id   process.ID
	owes debt
	// batches has the messages of each instance. Those from decided on are votes.
	batches view
	decided register.Instance
	backup  *saved // It is nil if only a start gives one.
}

func (r remains) next() register.Instance {
	return r.batches.first + register.Instance(len(r.batches.instances))
}

// judge returns how the batches of a directory break OW24, or nil.
func (w *witness) judge(r remains) error {
	const (
		aged  = "delivered over a second before its crash"
		voted = "delivered before a durable vote"
	)
	return cmp.Or(
		w.holds(r, r.decided, "calls decided"),
		w.holds(r, r.owes.aged, "has "+aged),
		w.holds(r, r.owes.voted, "has "+voted),
		once(r.id, r.batches),
	)
}

// holds returns an error unless a directory has the true order up to an instance. It may lack a truncated
// beginning. Why completes "which the process ...".
func (w *witness) holds(r remains, below register.Instance, why string) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if r.next() < below {
		return fmt.Errorf("%v lacks the instances %d to %d, which it %s", r.id, r.next(), below-1, why)
	}
	for in := r.batches.first; in < below; in++ {
		has := r.batches.instances[in-r.batches.first]
		delivered, seen := w.order[in] // A restored cluster begins with instances that nobody delivers.
		if in >= w.next {
			return fmt.Errorf("%v has %v at %d, which it %s: no process has delivered that instance",
				r.id, has, in, why)
		}
		if seen && !slices.Equal(has, delivered) {
			return fmt.Errorf("%v has %v at %d, which it %s: expected %v", r.id, has, in, why, delivered)
		}
	}
	return nil
}

// once returns an error if a view has a message twice.
func once(id process.ID, v view) error {
	places := map[string]register.Instance{}
	for i, messages := range v.instances {
		in := v.first + register.Instance(i)
		for _, m := range messages {
			if before, seen := places[m]; seen {
				return fmt.Errorf("%v has %s at %d and at %d", id, m, before, in)
			}
			places[m] = in
		}
	}
	return nil
}

// choose returns the survivor that the manual chooses: that with the most decided instances, and then with
// the most votes.
func choose(survivors []remains) remains {
	return slices.MaxFunc(survivors, func(a, b remains) int {
		return cmp.Or(cmp.Compare(a.decided, b.decided), cmp.Compare(a.next(), b.next()))
	})
}

// judgeChoice returns an error if the chosen survivor lacks what another one has delivered before its last
// second.
func (w *witness) judgeChoice(chosen remains, survivors []remains) error {
	for _, other := range survivors {
		why := fmt.Sprintf("needs as the manual's choice, because %v has delivered so far", other.id)
		if err := w.holds(chosen, other.owes.aged, why); err != nil {
			return err
		}
	}
	return nil
}

// mark says that so many acknowledged writes all lie below an instance.
type mark struct {
	writes int
	below  register.Instance
}

// mark notes that all writes which are acknowledged so far lie below an instance.
func (l *ledger) mark(below register.Instance) {
	l.marks = append(l.marks, mark{len(l.acknowledged), below})
}

// judgeBackup returns an error unless the content of a backup has each acknowledged write below an instance,
// at its position. No value may come twice.
func (l *ledger) judgeBackup(id process.ID, content view, below register.Instance) error {
	has := map[receipt]bool{}
	for i, values := range content.instances {
		for _, r := range positions(content.first+register.Instance(i), values) {
			has[r] = true
		}
	}
	writes := 0
	for _, m := range l.marks {
		if m.below <= below {
			writes = m.writes
		}
	}
	for _, r := range l.acknowledged[:writes] {
		if r.at.Instance >= content.first && !has[r] {
			return fmt.Errorf("the backup of %v lacks %s at %v: expected all writes below instance %d",
				id, r.value, r.at, below)
		}
	}
	return once(id, content)
}
