package summer

import (
	"slices"

	"paxon/process"
	"paxon/register"
)

// survey searches the disks for a vacant instance that follows a held one. An instance is vacant if a
// majority of the disks has no value of it.
//
// A walk from one instance to the next would never catch up with a busy leader. So the steps double until an
// instance is vacant, and a bisection follows.
type survey struct {
	from   register.Instance
	low    register.Instance // The instance before it is held, or below from.
	vacant register.Instance // The lowest that was found vacant, 0 at first.
	done   func(register.Held)
	reads  diskPoll
	held   int // How many disks had a value of the instance that is being read.
}

// Survey implements register.Surveyor. It reads the disks, and writes nothing. The result proves only its Gap
// to be vacant, which is enough for a quorum of one process.
//
// The disks of a later instance are a guess, as its members are, and a newcomer does not answer. So the
// caller must survey again after each change of the configurations.
func (r *Registers) Survey(from register.Instance, done func(register.Held)) {
	if r.survey != nil {
		r.survey.reads.stop()
	}
	if r.survey = nil; r.admitted() {
		from = max(from, r.first())
		r.survey = &survey{from: from, low: from, done: done}
		r.probe(r.survey, from)
	}
}

// Surveyed implements register.Surveyor. Each process reads the disks itself, and asks no other.
func (r *Registers) Surveyed() register.Config {
	self := []process.ID{r.self}
	return register.Config{Members: func(register.Instance) []process.ID { return self }}
}

// probe reads the blocks of instance l on a majority of the disks.
func (r *Registers) probe(s *survey, l register.Instance) {
	written := func(b process.Block[Block]) bool { return !b.Block.Written.IsZero() }
	see := func(blocks []process.Block[Block]) {
		if slices.ContainsFunc(blocks, written) {
			s.held++
		} else {
			s.reads.empty++
		}
		if s.held+s.reads.empty == majority(s.reads.disks) {
			r.probed(s, s.held > 0)
		}
	}
	s.reads.instance, s.reads.disks, s.held = l, r.disksOf(l), 0
	for _, disk := range s.reads.disks {
		s.reads.cancels = append(s.reads.cancels, r.disks.Read(disk, uint64(l), see))
	}
}

// skipSettled ends a probe of a settled instance. The disks may remove its blocks before they read them.
func (r *Registers) skipSettled() {
	if s := r.survey; s != nil && s.reads.instance < r.next {
		r.probed(s, true)
	}
}

func (r *Registers) probed(s *survey, held bool) {
	l := s.reads.instance
	s.reads.stop()
	if held {
		s.low = l + 1
		r.highest = max(r.highest, l) // So the leader completes a write whose proposer has crashed.
	} else {
		s.vacant = l
	}
	s.low = max(s.low, r.next) // The read of a settled instance may never return.
	switch {
	case s.vacant == 0:
		r.probe(s, s.low+(l-s.from))
	case s.vacant <= s.low:
		r.survey = nil
		s.done(register.Held{Gap: s.vacant})
	default:
		r.probe(s, s.low+(s.vacant-s.low)/2)
	}
}
