package image

import (
	"errors"
	"slices"

	"paxon/register"
)

// A damaged image may be the last copy of a state. So the store uses it no more, but its file stays until a
// state of the same or a later instance is durable.

// setAside notes a damaged file that is not listed.
func (s *Store) setAside(f *file, why error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f.damage = explain(f.path, why)
	s.damaged = append(s.damaged, f)
}

// Damaged returns the path of a damaged image that is not replaced yet, or "". The error names each such file
// with its first bad byte. Damaged never waits for I/O.
func (s *Store) Damaged() (path string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.damaged {
		path, err = f.path, errors.Join(err, f.damage)
	}
	return path, err
}

// Replaced removes the damaged images up to an instance, at which a Durable machine has stored its state. A
// new image replaces them by itself.
func (s *Store) Replaced(next register.Instance) error {
	return explain(s.dir, s.change(func() error { return s.remove(s.takeDamaged(next)) }))
}

// takeDamaged takes the damaged images up to an instance off their list.
func (s *Store) takeDamaged(next register.Instance) (taken []*file) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.damaged = slices.DeleteFunc(s.damaged, func(f *file) bool {
		if f.base.Next <= next {
			taken = append(taken, f)
		}
		return f.base.Next <= next
	})
	return taken
}
