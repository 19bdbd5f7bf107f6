package budget

// These methods are for a share that lasts as long as its connection, and holds one payload after the other.

// Held returns how many bytes the share holds.
func (s *Share) Held() int { return s.held }

// Shrink returns what the share holds beyond so many bytes.
func (s *Share) Shrink(to int) {
	if to >= s.held {
		return
	}
	b := s.budget
	b.mu.Lock()
	defer b.mu.Unlock()
	s.hold(to)
	b.grant()
}
