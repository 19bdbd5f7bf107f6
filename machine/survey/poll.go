package survey

import (
	"cmp"
	"math"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
)

// unknown stands for an instance that is still to be found. It is above all others.
const unknown = register.Instance(math.MaxUint64)

// polls is the open surveys of a process: those whose reads have not all returned. A look at the lease and a
// no-op count as surveys that nobody answers.
type polls struct {
	config   register.Config
	request  Survey // That of the last one.
	open     []poll // The oldest first.
	memory   process.Derived[[]poll]
	returned int                           // The number of reads that have returned.
	lacking  process.Derived[[]process.ID] // The memory of vacant.
	spare    process.Derived[[]answer]     // The memory of the last one that was dropped.
}

// poll is one survey.
type poll struct {
	number  uint64
	end     int // So many reads were called before it began.
	began   time.Duration
	answers []answer // In ascending order of their senders.
}

type answer struct {
	from process.ID
	held register.Held
}

// begin starts a survey for the first reads of the queue. It replaces the last one if that has as many.
func (p *polls) begin(from register.Instance, reads int) {
	p.request.ID.Number++
	p.request.From = from
	if p.covered() < reads {
		p.open = process.Push(p.open, &p.memory, poll{end: p.returned + reads, answers: p.spare.Value})
		p.spare.Value = nil
	}
	last := p.last()
	last.number, last.answers = p.request.ID.Number, last.answers[:0]
}

func (p *polls) last() *poll { return &p.open[len(p.open)-1] }

// covered is how many reads of the queue were called before the last survey began.
func (p *polls) covered() int {
	if len(p.open) == 0 {
		return 0
	}
	return p.last().end - p.returned
}

// drop notes that the first read of the queue has returned.
func (p *polls) drop() {
	p.returned++
	if p.returned == p.open[0].end {
		p.spare.Value = p.open[0].answers
		p.open[0] = poll{}
		p.open = p.open[1:]
	}
}

func (s *poll) find(from process.ID) (i int, answered bool) {
	return slices.BinarySearchFunc(s.answers, from, func(a answer, from process.ID) int {
		return cmp.Compare(a.from, from)
	})
}

// add gives an answer to those surveys that have none of its sender yet, and returns them. It counts for its
// own survey and for all earlier ones, because it is younger than their reads. So only the last SURVEY is
// ever repeated.
func (p *polls) add(from process.ID, m Held) []poll {
	if m.ID.Incarnation != p.request.ID.Incarnation || m.ID.Number > p.request.ID.Number {
		return nil
	}
	end := len(p.open)
	for end > 0 && p.open[end-1].number > m.ID.Number {
		end--
	}
	first := end
	for ; first > 0; first-- {
		s := &p.open[first-1]
		i, answered := s.find(from)
		if answered {
			break
		}
		s.answers = slices.Insert(s.answers, i, answer{from, m.Instances})
	}
	return p.open[first:end]
}

// undecided is the lowest instance that is vacant at a read quorum, or unknown. That instance follows one
// that some answer has.
func (p *polls) undecided(s poll) register.Instance {
	lowest := unknown
	try := func(l register.Instance) {
		if l < lowest && p.vacant(s, l) {
			lowest = l
		}
	}
	for _, a := range s.answers {
		try(a.held.Gap)
		for _, l := range a.held.Beyond {
			try(l + 1)
		}
	}
	return lowest
}

func (p *polls) vacant(s poll, l register.Instance) bool {
	lacking := p.lacking.Value[:0]
	for _, a := range s.answers {
		if !a.held.Has(l) {
			lacking = append(lacking, a.from)
		}
	}
	p.lacking.Value = lacking
	return p.config.Quorum(l, true, lacking...)
}
