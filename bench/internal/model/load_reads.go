package model

import (
	"fmt"
	"slices"

	"paxon/register"
)

// read begins one read for all that have come. It decides itself when its survey begins.
func (s *sender) read() {
	m, q := s.machine, &s.reads
	if q.begun == len(q.all) {
		return
	}
	if !m.keepsHistory() {
		m.cluster.fail(fmt.Errorf("a read at %v, which keeps no history: expected a load at learners", m.id))
		return
	}
	reads := len(q.all) - q.begun
	q.begun += reads
	m.reads.Read(func(register.Instance) { q.done += reads })
}

// keyedRead is a read whose instance a seasons.KeyedLease has named. It may overtake other reads.
type keyedRead struct {
	pending
	next register.Instance
}

// readKey begins a read as node.Node.AwaitKey does, and reports whether the lease has taken it.
func (s *sender) readKey(p pending, key string) bool {
	m := s.machine
	if m.dead || !m.keepsHistory() {
		return false
	}
	next, known := m.reads.ForKey(key)
	if !known {
		return false
	}
	read := &keyedRead{p, next}
	s.keyed = append(s.keyed, read)
	if next > m.parts.TOB().Next() {
		m.reads.Read(func(register.Instance) { read.next = 0 })
	}
	return true
}

// popKeyed takes those keyed reads away that are done.
func (s *sender) popKeyed() (done []pending) {
	s.keyed = slices.DeleteFunc(s.keyed, func(r *keyedRead) bool {
		over := r.next <= s.machine.parts.TOB().Next()
		if over {
			done = append(done, r.pending)
		}
		return over
	})
	return done
}
