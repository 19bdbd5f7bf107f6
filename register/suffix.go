package register

import (
	"slices"

	"paxon/process"
	"paxon/retransmit"
)

// Suffix reads the registers of all instances from one on, by one request to each acceptor. It also answers
// such requests for the copies of its process. Package multi has the protocol.
type Suffix struct {
	net     retransmit.Net[SuffixMessage]
	disk    process.Disk[Promise]
	witness process.Witness
	config  Config
	copies  settling

	promise Promise
	askers  map[process.ID]asker

	request ReadAll                       // The last one of this process.
	done    func(ok bool, higher Round)   // Nil unless the request is in flight.
	members process.Derived[[]process.ID] // Those of its first instance, which may be settled by now.
	tickets []retransmit.Ticket           // By position among the members.
	acks    []process.ID                  // In ascending order. None after an abort.
	unused  Instance                      // The highest that an acknowledgement has named.
}

// NewSuffix makes the Suffix of a process, with the promise that its disk holds. The disk is nil for
// processes that never recover. Over must be called before any other method.
func NewSuffix(net retransmit.Net[SuffixMessage], disk process.Disk[Promise], w process.Witness) *Suffix {
	s := &Suffix{net: net, disk: disk, witness: w, askers: map[process.ID]asker{}}
	if disk != nil {
		disk.Stored(func(_ uint64, p Promise) bool {
			s.promise = p
			return false
		})
	}
	return s
}

// Over attaches the registers of this process, whose Config.Promised must be s.Promised. The caller must use
// the result in their place.
func (s *Suffix) Over(registers Array, c Config) Array {
	s.copies.Array, s.config = registers, c
	return &s.copies
}

// Read is read(k) of all instances from one on. It asks the members of that instance, and ends the read in
// flight. If it commits, Empty has the result. Each call needs a higher round than the last, or the same
// round and a later instance.
func (s *Suffix) Read(k Round, from Instance, done func(ok bool, higher Round)) {
	s.stop()
	s.request, s.done, s.acks, s.unused = ReadAll{from, k}, done, nil, from
	s.witness.Note(SuffixInvoked(s.request))
	s.members.Value = s.config.Members(from)
	for _, p := range s.members.Value {
		s.tickets = append(s.tickets, s.net.SSend(p, s.request))
	}
}

// Asks reports whether the last read went to the members of instance l. Other members may be gone for ever.
func (s *Suffix) Asks(l Instance) bool { return slices.Equal(s.members.Value, s.config.Members(l)) }

// Unused is the instance from which on the last read has found no vote. Earlier ones need a READ each.
func (s *Suffix) Unused() Instance { return s.unused }

// Empty reports whether the last read has committed ⊥ in instance l. The acceptors that answered must be a
// quorum of this very instance: trap Q6 (docs/traps.md).
func (s *Suffix) Empty(l Instance) bool {
	empty := s.done == nil && l >= s.unused && s.config.Quorum(l, true, s.acks...)
	if empty && s.witness != nil {
		s.witness(SuffixEmpty{l, s.request.Round})
	}
	return empty
}

// Receive takes a message. It rejects none.
func (s *Suffix) Receive(from process.ID, m SuffixMessage) bool {
	switch m := m.(type) {
	case ReadAll:
		s.onReadAll(from, m)
	case AckReadAll:
		if m.To == s.request && s.awaits(from) {
			s.acked(from, m.Unused)
		}
	case NackReadAll:
		if m.To == s.request && s.awaits(from) {
			s.acks = nil
			s.finish(false, m.Higher)
		}
	}
	return true
}

// Restarted forgets the request of p, whose rounds begin again. It asks p again if p has not answered.
func (s *Suffix) Restarted(p process.ID) {
	s.net.Cancel(s.askers[p].answer)
	delete(s.askers, p)
	if s.awaits(p) {
		i := slices.Index(s.members.Value, p)
		s.net.Cancel(s.tickets[i])
		s.tickets[i] = s.net.SSend(p, s.request)
	}
}

// awaits reports whether a read is in flight that has asked p, and has no answer from it.
func (s *Suffix) awaits(p process.ID) bool {
	return s.done != nil && !slices.Contains(s.acks, p) && slices.Contains(s.members.Value, p)
}

func (s *Suffix) acked(from process.ID, unused Instance) {
	s.acks, s.unused = append(s.acks, from), max(s.unused, unused)
	slices.Sort(s.acks)
	if s.config.enough(s.unused, true, s.members.Value, s.acks) {
		s.finish(true, Round{})
	}
}

func (s *Suffix) finish(ok bool, higher Round) {
	done := s.done
	s.stop()
	done(ok, higher)
}

func (s *Suffix) stop() {
	for _, t := range s.tickets {
		s.net.Cancel(t)
	}
	s.tickets, s.done = nil, nil
}
