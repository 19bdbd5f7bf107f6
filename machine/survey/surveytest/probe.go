package surveytest

import (
	"fmt"

	"paxon/machine/survey"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// The properties.
const (
	Latest   = "SM3 Latest"
	Progress = "Progress"
)

// Reader is the reads under test.
type Reader interface {
	Read(done func(next register.Instance))
}

// Probe reads at one incarnation, and shows calls and returns to the judge. Constructors reach it by
// seasons.Meet.
type Probe struct {
	// Reader is survey.Of, unless a constructor has set another.
	Reader Reader

	witness   process.Witness
	broadcast *tob.TOB
	keeps     bool
	waiting   int
	clock     process.Monotonic
	pass      survey.Pass
}

// Watch gives each process a Probe. The variant must come from survey.With.
func Watch(v seasons.Variant) seasons.Variant {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		p, deliver := seasons.Meet[Probe](h), parts.Deliver
		p.Reader, p.witness, p.keeps = survey.Of(h), h.Witness, h.Roles.Keeps(h.Net.Self())
		parts.Deliver = func(l register.Instance, batch register.Value) {
			p.witness.Note(Step{Kind: Delivers, Next: l + 1})
			deliver(l, batch)
		}
		if h.Incarnation > 1 {
			p.witness.Note(Step{Kind: Resumes})
		}
		p.broadcast = broadcast(h, parts)
		p.clock, _ = h.Clock.(process.Monotonic)
		survey.Of(h).Publish(func(pass survey.Pass) { p.pass = pass })
		return p.broadcast
	}
	return v
}

// Read begins a read. If a pass holds, the judge sees its result too.
func (p *Probe) Read() {
	if p.clock != nil && p.pass.Lasts(p.clock.Now()) > 0 {
		p.witness.Note(Step{Kind: Passes, Next: p.pass.Next})
	}
	p.waiting++
	p.witness.Note(Step{Kind: Calls})
	p.Reader.Read(func(next register.Instance) {
		p.waiting--
		p.witness.Note(Step{Returns, next, p.keeps && p.broadcast.Next() < next})
	})
}

// Kind is the kind of a Step.
type Kind string

// The kinds of step.
const (
	Delivers Kind = "delivers"
	Resumes  Kind = "resumes" // The reads of earlier incarnations never return.
	Calls    Kind = "reads"
	Returns  Kind = "sees"
	Passes   Kind = "passes" // A read by a survey.Pass, which returns at once.
)

// Step is a fact that SM3 speaks of.
type Step struct {
	Kind  Kind
	Next  register.Instance // All instances below are delivered, or are seen by the read.
	Early bool              // The read returns before its process has delivered them.
}

func (s Step) String() string {
	if s.Next == 0 {
		return string(s.Kind) + "()"
	}
	return fmt.Sprintf("%s(below L%d)", s.Kind, s.Next)
}

// Judge implements process.Fact.
func (Step) Judge() process.Judge { return &judge{owed: map[process.ID][]register.Instance{}} }

type judge struct {
	next register.Instance                  // Some process has delivered all below.
	owed map[process.ID][]register.Instance // The value of next at the call of each read in flight.
}

func (*judge) Checks(process.Fact) []string { return []string{Latest} }

func (j *judge) See(p process.ID, f process.Fact, fail func(property, format string, args ...any)) {
	switch s, _ := f.(Step); s.Kind {
	case Delivers:
		j.next = max(j.next, s.Next)
	case Resumes:
		delete(j.owed, p)
	case Calls:
		j.owed[p] = append(j.owed[p], j.next)
	case Passes:
		if s.Next < j.next {
			fail(Latest, "the pass of %v has the instances below L%d, but L%d is delivered",
				p, s.Next, j.next-1)
		}
	case Returns:
		if owed := j.owed[p][0]; s.Next < owed {
			fail(Latest, "a read at %v sees the instances below L%d, but L%d was delivered before its call",
				p, s.Next, owed-1)
		}
		if s.Early {
			fail(Progress, "a read at %v returns L%d before all instances below are delivered", p, s.Next)
		}
		if j.owed[p] = j.owed[p][1:]; len(j.owed[p]) == 0 {
			delete(j.owed, p)
		}
	}
}
