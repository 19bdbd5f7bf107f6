package stage

// Turn is sim.Actor. The world calls it after each input.
func (m *member) Turn() {
	m.turnHeld = m.net.stage.holding
	if !m.turnHeld {
		m.own.Turn()
	}
}

// holdTurns says whether the next inputs of each process share one iteration of its event loop, as on a busy
// real process.
func (s *Stage) holdTurns(hold bool) { s.holding = hold }

// releaseTurns ends the iterations that holdTurns has kept open.
func (s *Stage) releaseTurns() {
	s.holding = false
	for _, m := range s.parts {
		if m.turnHeld && !s.violated() {
			s.logf("turn %v", m.net.self)
			m.Turn()
		}
	}
}
