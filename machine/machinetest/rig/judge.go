package rig

import (
	"strings"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// The names of the properties. Package machine states SM1 to SM8.
const (
	Same   = "SM1 Same"
	Once   = "SM2 Once"
	Latest = "SM3 Latest"
	// Imaged also says that a replica restarts from its own files, unless these were harmed.
	Imaged = "SM4 Image"
	Alone  = "SM5 Alone"
	Fenced = "SM6 Fenced"
	Agreed = "SM7 Agreed"
	// Working is checked by package machinetest, which knows the faults of a run.
	Working = "SM8 Working"
	// Detection says that replicas report only real differences, and name the right command.
	Detection = "Detection of differences"
)

// Properties lists the properties that the judge checks.
func Properties() []string {
	return []string{Same, Once, Latest, Imaged, Alone, Fenced, Agreed, Working, Detection}
}

// MostImages is how many images a replica keeps while it lends none.
const MostImages = 2

type failure = func(property, format string, args ...any)

// judge checks the properties. The first replica at an instance has applied it, and is the reference.
type judge struct {
	executed map[string]Executes
	states   map[register.Instance]Reaches
	clients  map[register.Instance]uint64
	known    int            // Callers know of so many commands.
	reads    map[ReadID]int // The value of known at the call.
	harmed   map[process.ID]bool
	stained  map[process.ID]bool // The process has had the state of a machine that deviates.
	deviates tob.Position
}

func set[K comparable, V any](m *map[K]V, key K, value V) {
	if *m == nil {
		*m = map[K]V{}
	}
	(*m)[key] = value
}

// first returns the first value that was offered for a key.
func first[K comparable, V any](m *map[K]V, key K, value V) V {
	if _, ok := (*m)[key]; !ok {
		set(m, key, value)
	}
	return (*m)[key]
}

// Checks is process.NamingJudge.
func (*judge) Checks(f process.Fact) []string {
	switch f := f.(type) {
	case Executes, Answers:
		return []string{Once}
	case Reaches:
		return []string{f.property()}
	case Clients, Starts:
		return []string{Imaged}
	case Sees:
		return []string{Latest}
	case Keeps:
		return []string{Alone}
	case Differs, Disputes:
		return []string{Detection}
	}
	return nil
}

// property is the one that demands the state of a replica.
func (f Reaches) property() string {
	if f.From == FromImage {
		return Imaged
	}
	return Same
}

func (j *judge) See(p process.ID, f process.Fact, fail failure) {
	switch f := f.(type) {
	case Executes:
		j.executes(p, f, fail)
	case Reaches:
		j.reaches(p, f, fail)
	case Clients:
		if first(&j.clients, f.Next, f.Hash) != f.Hash {
			fail(Imaged, "%v has other clients before L%d than a broadcast or an applier had", p, f.Next)
		}
	case Harmed:
		set(&j.harmed, p, true)
	case Starts:
		if f.Next < f.First && !j.harmed[p] {
			fail(Imaged, "%v restarts with the state before L%d, but its history begins at L%d",
				p, f.Next, f.First)
		}
	case Answers:
		j.answers(p, f, fail)
	case Reads:
		set(&j.reads, f.ID, j.known)
	case Sees:
		if least := j.reads[f.ID]; f.Commands < least {
			fail(Latest, "a read at %v sees %d commands, but callers knew of %d before it",
				p, f.Commands, least)
		}
		j.known = max(j.known, f.Commands)
		delete(j.reads, f.ID)
	case Keeps:
		if f.First < f.Least || f.Images > MostImages {
			fail(Alone, "%v %v: expected at most %d images, and no history below L%d",
				p, f, MostImages, f.Least)
		}
	case Differs:
		j.differs(p, f, fail)
	case Disputes:
		if len(j.stained) == 0 {
			fail(Detection, "%v %v, but no machine has deviated", p, f)
		}
	}
}

func (j *judge) executes(p process.ID, f Executes, fail failure) {
	if f.Deviates {
		j.deviates, f.Deviates = f.At, false
	}
	if strings.Contains(f.Command, forged) {
		fail(Once, "%v executes a command of a liar at %v, in the session of another", p, f.At)
	}
	if e := first(&j.executed, f.Command, f); e != f {
		fail(Once, "%v executes %s at %v as command %d, but it was executed at %v as command %d",
			p, f.Command, f.At, f.Number, e.At, e.Number)
	}
}

func (j *judge) reaches(p process.ID, f Reaches, fail failure) {
	if f.Ledger.Stained() {
		set(&j.stained, p, true)
		return
	}
	switch e, property := first(&j.states, f.Next, f), f.property(); {
	case e.Ledger != f.Ledger:
		fail(property, "%v %v with the commands %q, but a replica had %q there", p, f, f.Ledger, e.Ledger)
	case e.Head != f.Head:
		fail(property, "%v %v, but a replica had other clients, sessions or results there", p, f)
	}
}

func (j *judge) answers(p process.ID, f Answers, fail failure) {
	e, executed := j.executed[f.Command]
	value := strings.TrimSuffix(f.Result, stain)
	switch {
	case f.Status == state.Expired:
		return
	case f.Status == state.Taken:
		fail(Once, "%v answers that the ticket of %s belongs to another command", p, f.Command)
	case !executed:
		fail(Once, "%v answers that %s has taken effect, but no machine has executed it", p, f.Command)
	case f.Status == state.Applied && (value != result(e.Number) || f.At != e.At):
		fail(Once, "%v %v at %v, but its result was %q at %v", p, f, f.At, result(e.Number), e.At)
	}
	j.known = max(j.known, e.Number)
}

func (j *judge) differs(p process.ID, f Differs, fail failure) {
	switch {
	case len(j.stained) == 0:
		fail(Detection, "%v %v, but no machine has deviated", p, f)
	case f.At.Less(j.deviates), f.Exact && f.At != j.deviates:
		fail(Detection, "%v %v, but a machine has deviated at %v", p, f, j.deviates)
	case !j.stained[p] && f.Peers > len(j.stained):
		fail(Detection, "%v %v, but only %d have deviated", p, f, len(j.stained))
	}
}
