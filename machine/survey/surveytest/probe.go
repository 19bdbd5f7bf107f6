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

	reads     *survey.Reads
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
		p.reads = survey.Of(h)
		parts.Deliver = func(l register.Instance, batch register.Value) {
			p.witness.Note(Step{Kind: Delivers, Next: l + 1})
			p.noteWrites(l, batch)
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

// keys are those whose reads are judged, if the variant has a seasons.KeyedLease.
func keys() []string { return []string{"a", "b", "c"} }

// noteWrites tells the judge which keys a delivered batch may write.
func (p *Probe) noteWrites(l register.Instance, batch register.Value) {
	if !p.reads.Keyed() {
		return
	}
	for m := range tob.Unpack(batch) {
		for _, key := range keys() {
			if survey.Writes(m.Payload, key) {
				p.witness.Note(Step{Kind: Changes, Next: l + 1, Key: key})
			}
		}
	}
}

// Read begins a read. The judge also sees the result of a pass that holds, and that of a read of each key.
func (p *Probe) Read() {
	for _, key := range keys() {
		if next, known := p.reads.ForKey(key); known && p.keeps {
			p.witness.Note(Step{Kind: Picks, Next: max(next, p.broadcast.Next()), Key: key})
		}
	}
	if p.clock != nil && p.pass.Lasts(p.clock.Now()) > 0 {
		p.witness.Note(Step{Kind: Passes, Next: p.pass.Next})
	}
	p.waiting++
	p.witness.Note(Step{Kind: Calls})
	p.Reader.Read(func(next register.Instance) {
		p.waiting--
		p.witness.Note(Step{Kind: Returns, Next: next, Early: p.keeps && p.broadcast.Next() < next})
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
	Passes   Kind = "passes"  // A read by a survey.Pass, which returns at once.
	Changes  Kind = "changes" // A delivery may write a key.
	Picks    Kind = "picks"   // A read of one key, whose instance a seasons.KeyedLease has named.
)

// Step is a fact that SM3 speaks of.
type Step struct {
	Kind  Kind
	Next  register.Instance // All instances below are delivered, or are seen by the read.
	Early bool              // The read returns before its process has delivered them.
	Key   string            // That of Changes and Picks.
}

func (s Step) String() string {
	if s.Next == 0 {
		return string(s.Kind) + "()"
	}
	if s.Key != "" {
		return fmt.Sprintf("%s(%s, below L%d)", s.Kind, s.Key, s.Next)
	}
	return fmt.Sprintf("%s(below L%d)", s.Kind, s.Next)
}

// Judge implements process.Fact.
func (Step) Judge() process.Judge {
	return &judge{owed: map[process.ID][]register.Instance{}, changed: map[string]register.Instance{}}
}

type judge struct {
	next    register.Instance                  // Some process has delivered all below.
	owed    map[process.ID][]register.Instance // The value of next at the call of each read in flight.
	changed map[string]register.Instance       // As next, for the writes of each key.
}

func (*judge) Checks(process.Fact) []string { return []string{Latest} }

func (j *judge) See(p process.ID, f process.Fact, fail func(property, format string, args ...any)) {
	switch s, _ := f.(Step); s.Kind {
	case Delivers:
		j.next = max(j.next, s.Next)
	case Changes:
		j.changed[s.Key] = max(j.changed[s.Key], s.Next)
	case Picks:
		if owed := j.changed[s.Key]; s.Next < owed {
			fail(Latest, "a read of %q at %v sees the instances below L%d, but the delivered L%d writes it",
				s.Key, p, s.Next, owed-1)
		}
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
