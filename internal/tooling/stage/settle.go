package stage

import (
	"paxon/process"
	"paxon/register"
)

// settler is a Part that hears of decided instances. Registers and consensus do.
type settler interface {
	Settle(next register.Instance)
	Forget(below register.Instance)
}

// Uses reports whether a process is up, and has not settled an instance.
func (s *Stage) Uses(p process.ID, l register.Instance) bool {
	return s.IsUp(p) && l >= s.parts[p-1].next
}

// settle tells p that all instances below next are decided, as the broadcast does after a delivery.
func (s *Stage) settle(p process.ID, next register.Instance) {
	m := s.parts[p-1]
	part, settles := m.part.(settler)
	if !settles || !s.Uses(p, next-1) {
		return
	}
	s.logf("settle %v below L%d", p, next)
	for ; m.next < next; m.next++ {
		s.abandon(p, m.next)
	}
	s.World.Call(p, func() { part.Settle(next) })
}

// forget lets p drop the instances that it has settled, as the broadcast does after a checkpoint.
func (s *Stage) forget(p process.ID) {
	m := s.parts[p-1]
	part, settles := m.part.(settler)
	if !settles || !s.IsUp(p) || m.floor == m.next {
		return
	}
	s.logf("forget %v below L%d", p, m.next)
	m.floor = m.next
	s.World.Call(p, func() { part.Forget(m.floor) })
}

// retrieve gives a new incarnation the checkpoint of the one before, which is nil at the first start. The
// instances that were settled after the checkpoint are open again.
func (m *member) retrieve(before *member) {
	m.floor, m.next = 1, 1
	if part, settles := m.part.(settler); settles && before != nil && before.floor > 1 {
		m.floor, m.next = before.floor, before.floor
		part.Forget(m.floor)
		part.Settle(m.next)
	}
}
