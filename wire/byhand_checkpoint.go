package wire

import (
	"math"

	"paxon/process"
	"paxon/tob"
)

// A checkpoint has a row for each client. A library would hold up the event loop for 20 ms with the 65,536
// clients of the defaults, which is long enough to depose a leader.

func (s *sink) checkpoint(c tob.Checkpoint) {
	s.array(3)
	s.instance(c.Next)
	s.instance(c.Horizon)
	putList(s, c.Clients, func(c tob.ClientState) {
		s.array(3)
		s.array(4)
		s.uint(uint64(c.Client.Process))
		s.uint(uint64(c.Client.Incarnation))
		s.uint(c.Client.Number)
		s.instance(c.Client.Born)
		s.uint(c.Sequence)
		s.array(2)
		s.instance(c.Position.Instance)
		s.uint(uint64(c.Position.Offset))
	})
}

func (s *source) checkpoint() tob.Checkpoint {
	s.array(3)
	return tob.Checkpoint{Next: s.instance(), Horizon: s.instance(), Clients: getList(s, s.clientState)}
}

func (s *source) clientState() (c tob.ClientState) {
	s.array(3)
	s.array(4)
	c.Client = tob.Client{
		Process: s.process(), Incarnation: process.Incarnation(s.uint()),
		Number: s.uint(), Born: s.instance(),
	}
	c.Sequence = s.uint()
	s.array(2)
	in, offset := s.instance(), s.uint()
	s.bad = s.bad || offset > math.MaxUint32
	c.Position = tob.Position{Instance: in, Offset: uint32(offset)}
	return c
}
