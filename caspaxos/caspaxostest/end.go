package caspaxostest

import (
	"fmt"
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/history/keys"
	"paxon/process"
)

// Bound is the virtual time that stands for "in the end", for each of the things that are to be.
const Bound = 10 * time.Second

// until lets events happen until something is so, and says whether it was within Bound. It looks at every
// eighth event.
func (s *stage) until(so func() bool) bool { return s.within(8, so) }

func (s *stage) within(every int, so func() bool) bool {
	end := s.World.Now() + Bound
	for n := 0; ; n++ {
		if n%every == 0 && so() {
			return true
		}
		if s.World.Now() > end || !s.World.Step() {
			return so()
		}
	}
}

// end demands everything that must hold once there are no faults any more.
func (s *stage) end() {
	s.checked.Add(Progress, Membership)
	if !s.until(func() bool { return s.waiting() == nil }) {
		o := s.waiting()
		s.fail(Progress, "%s does not answer %s", o.by, o.text())
		return
	}
	if !s.until(func() bool { return s.unsettled() == "" }) {
		s.fail(Membership, "%s", s.unsettled())
		return
	}
	if !s.whole() || s.plan.proposals > 0 && !(s.last() && s.whole() && s.admitted()) {
		return
	}
	s.rest()
}

// whole demands that the acceptors fill their holes. No call helps them meanwhile.
func (s *stage) whole() bool {
	if s.plan.options.Limits.Fill == 0 {
		return true
	}
	if s.checked.Add(Wholeness); s.until(func() bool { return s.hole() == "" }) {
		return true
	}
	s.fail(Wholeness, "%s", s.hole())
	return false
}

// hole says which acceptors have stored different values of a key, "" if none have.
func (s *stage) hole() string {
	all := s.newest().Acceptors()
	for k := range s.plan.keys {
		key := numbered(k)
		for _, p := range all[1:] {
			if a, b := s.copies[all[0]].value(key), s.copies[p].value(key); a != b {
				return fmt.Sprintf("of %q, %v holds %s, and %v holds %s", key, all[0], a, p, b)
			}
		}
	}
	return ""
}

// admitted demands that every proposer takes changes, and no other process does.
func (s *stage) admitted() bool {
	newest := s.newest()
	for _, p := range s.World.All() {
		for n := 0; ; n++ {
			o, known := &operation{key: "k0", kind: keys.Read}, s.part(p).Configuration().Epoch
			taken := s.operate(p, o)
			if taken && !s.until(func() bool { return o.answer > 0 }) {
				s.fail(Progress, "%v does not answer %s", p, o.text())
				return false
			}
			done := taken && o.outcome.Status == caspaxos.Done
			if taken && !done && known < newest.Epoch && n < s.plan.processes {
				continue // It did not propose in a configuration that it had not heard of.
			}
			if done != slices.Contains(newest.Proposers, p) {
				s.fail(Membership, "%v answers %s with status %v, and the proposers are %v", p, o.text(),
					o.outcome.Status, newest.Proposers)
				return false
			}
			break
		}
	}
	return true
}

// rest demands that the acceptors hold copies of existing keys only, and that these are listed. A change
// whose caller has crashed may take effect even now. Then rest looks again.
func (s *stage) rest() {
	live, ok := s.look()
	for ok {
		collected := !s.plan.collects || s.until(func() bool { return s.excess(live) == "" })
		listed, ended := s.list(live)
		if !ended {
			return
		}
		before := live
		if live, ok = s.look(); !ok || !slices.Equal(before, live) {
			continue
		}
		if s.checked.Add(Collection, Listing); !collected {
			s.fail(Collection, "%s", s.excess(live))
		}
		if !slices.Equal(listed, live) {
			s.fail(Listing, "the keys %v are listed, and %v exist", listed, live)
		}
		return
	}
}

// waiting is an operation that has no answer yet, and whose process has not crashed since; nil if there is
// none.
func (s *stage) waiting() *operation {
	for _, o := range s.operations {
		if o.answer == 0 && s.up(o.by) {
			return o
		}
	}
	return nil
}

// up says whether an incarnation of a process is up.
func (s *stage) up(incarnation string) bool {
	for _, p := range s.World.All() {
		if h := s.World.Host(p); h.Up() && fmt.Sprintf("%v/%d", p, h.Incarnation()) == incarnation {
			return true
		}
	}
	return false
}

// newest is the configuration with the highest epoch at any process.
func (s *stage) newest() caspaxos.Configuration {
	var newest caspaxos.Configuration
	for _, p := range s.World.All() {
		if part := s.part(p); part != nil && part.Configuration().Epoch > newest.Epoch {
			newest = part.Configuration()
		}
	}
	return newest
}

// unsettled says why the changes of membership have not ended, "" if they have.
func (s *stage) unsettled() string {
	for _, c := range s.changes {
		h := s.World.Host(c.by)
		if !c.ended && h.Up() && h.Incarnation() == c.life {
			return fmt.Sprintf("%v does not answer %v", c.by, c)
		}
	}
	newest := s.newest()
	if len(newest.Target) > 0 || !newest.Valid {
		return fmt.Sprintf("the change of the members to %v does not end: %+v", newest.Target, newest)
	}
	for _, p := range newest.Proposers {
		if c := s.part(p).Configuration(); !slices.Contains(c.Proposers, p) {
			return fmt.Sprintf("%v is a proposer in epoch %d, and does not know it: %+v", p, newest.Epoch, c)
		}
	}
	return ""
}

// proposer draws a proposer of the newest configuration.
func (s *stage) proposer() process.ID {
	all := s.newest().Proposers
	return all[s.Random.IntN(len(all))]
}

// last does a last change of membership, without faults.
func (s *stage) last() bool {
	target := s.target()
	for n := 0; ; n++ {
		by, c := s.proposer(), members(target...)
		if !s.ask(by, c) {
			s.fail(Membership, "%v is a proposer, and does not take %v", by, c)
			return false
		}
		if !s.until(func() bool { return c.ended && s.unsettled() == "" }) {
			s.fail(Membership, "%s", s.unsettled())
			return false
		}
		newest := s.newest()
		if c.status == caspaxos.NotMember && c.since < newest.Epoch && n < s.plan.processes {
			continue // It did not propose in a configuration that it had not heard of.
		}
		if !slices.Equal(newest.Acceptors(), target) {
			s.fail(Membership, "after %v the acceptors are %v", c, newest.Acceptors())
		}
		return true
	}
}

// look reads all keys, and returns those that exist.
func (s *stage) look() (live []string, ok bool) {
	for k := range s.plan.keys {
		key := fmt.Sprintf("k%d", k)
		for _, look := range []bool{true, false} {
			o := &operation{key: key, kind: keys.Read, look: look}
			taken := s.operate(s.proposer(), o)
			if !taken || !s.until(func() bool { return o.answer > 0 }) {
				s.fail(Progress, "no proposer answers the last read of %q", key)
				return nil, false
			}
			if o.outcome.State.Exists && !look {
				live = append(live, key)
			}
		}
	}
	slices.Sort(live)
	return live, true
}

// excess says which acceptor holds more copies than there are keys, besides the one of the configuration, ""
// if none does.
func (s *stage) excess(live []string) string {
	for _, p := range s.newest().Acceptors() {
		if n := s.part(p).Copies(); n > len(live)+1 {
			return fmt.Sprintf("%v holds %d copies: expected %d, and the configuration", p, n, len(live))
		}
	}
	return ""
}

// list lists all keys at a process. Where the copies are unsure of a key, it counts if it exists.
func (s *stage) list(live []string) (listed []string, ended bool) {
	p := s.proposer()
	var from func(place caspaxos.Place)
	from = func(place caspaxos.Place) {
		s.part(p).List(place, func(some []caspaxos.Listed, next caspaxos.Place, ok bool) {
			for _, k := range some {
				if k.Unsure && slices.Contains(live, k.Key) || !k.Unsure && k.Exists {
					listed = append(listed, k.Key)
				}
			}
			if ended = !ok || next.End(); !ended {
				from(next)
			}
		})
	}
	s.World.Call(p, func() { from(caspaxos.Place{Whole: true}) })
	if !s.until(func() bool { return ended }) {
		s.fail(Progress, "%v does not end a list", p)
		return nil, false
	}
	slices.Sort(listed)
	return listed, true
}
