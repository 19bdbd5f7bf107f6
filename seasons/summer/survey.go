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
	on     []int             // The disks on which it was found so.
	done   func(register.Held)
	reads  diskPoll // Its instance is 0 while the survey waits for deliveries.
	held   int      // How many disks had a value of the instance that is being read.
}

// Survey implements register.Surveyor. It reads the disks, and writes nothing. The result proves only its Gap
// to be vacant, which is enough for a quorum of one process.
func (r *Registers) Survey(from register.Instance, done func(register.Held)) {
	if r.survey != nil {
		r.survey.reads.stop()
	}
	from = max(from, r.first())
	r.survey = &survey{from: from, low: from, done: done}
	if r.admitted() {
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

// resumeSurvey follows deliveries. A probe may never end if its instance is settled, or if it reads the wrong
// disks.
func (r *Registers) resumeSurvey() {
	s := r.survey
	if s == nil {
		return
	}
	switch l := s.reads.instance; {
	case l == 0 && s.vacant == 0:
		r.Survey(s.from, s.done)
	case l == 0:
		r.conclude(s)
	case l < r.first():
		r.probed(s, true)
	case !s.reads.asks(l, r.disksOf(l)):
		s.reads.stop()
		r.probe(s, l)
	}
}

// conclude ends a survey once the disks of its vacant instance are known. If they are others than those that it
// has read, the instance may be decided, and the survey begins again.
func (r *Registers) conclude(s *survey) {
	switch {
	case !r.known(s.vacant):
	case r.configurations != nil && s.vacant < r.configurations.Current().From,
		!slices.Equal(s.on, r.disksOf(s.vacant)):
		r.Survey(s.from, s.done)
	default:
		r.survey = nil
		s.done(register.Held{Gap: s.vacant})
	}
}

func (r *Registers) probed(s *survey, held bool) {
	l, disks := s.reads.instance, s.reads.disks
	s.reads.stop()
	if held {
		s.low = l + 1
		r.highest = max(r.highest, l) // So the leader completes a write whose proposer has crashed.
	} else {
		s.vacant, s.on = l, disks
	}
	s.low = max(s.low, r.first()) // The read of a settled instance may never return.
	switch {
	case s.vacant == 0:
		r.probe(s, s.low+(l-s.from))
	case s.vacant <= s.low:
		r.conclude(s)
	default:
		r.probe(s, s.low+(s.vacant-s.low)/2)
	}
}
