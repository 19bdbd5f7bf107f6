package changes

import (
	"fmt"
	"strconv"
	"strings"

	"paxon/caspaxos/caspaxostest"
	"paxon/seasons"
	"paxon/sim"
)

// Name begins the names of all subjects of this package.
const Name = "caspaxos"

// key is the only key of a run.
const key = "k"

// Flaw breaks the processes of a sound base, or leaves them as they are.
type Flaw func(on caspaxostest.Base) caspaxostest.Factory

// Is says whether a name is of this package. Subject may still refuse it.
func Is(name string) bool {
	return name == Name || strings.HasPrefix(name, Name+"/") || strings.HasPrefix(name, Name+"=")
}

// Subject finds a subject by its name. A run with fewer processes than founders has only founders.
func Subject(name string) (sim.Subject, error) {
	founders, err := foundersIn(name)
	if err != nil {
		return sim.Subject{}, err
	}
	over, err := flawIn(name)
	if err != nil {
		return sim.Subject{}, err
	}
	return SubjectOf(name, over, founders), nil
}

// SubjectOf is Subject for any flaw, also for one that the page lacks.
func SubjectOf(name string, over Flaw, founders int) sim.Subject {
	v := seasons.Paxos()
	v.Name = name
	open := func(w *sim.World) sim.Rig {
		r := newRig(w, over, founders)
		r.ageless = strings.HasSuffix(name, "/"+noAgeCheck)
		return r
	}
	return sim.Subject{Variant: v, Rig: open}
}

// foundersIn is the number of founders in a name, 0 for all processes.
func foundersIn(name string) (int, error) {
	head, _, _ := strings.Cut(name, "/")
	if head == Name {
		return 0, nil
	}
	number, found := strings.CutPrefix(head, Name+"=")
	founders, err := strconv.Atoi(number)
	if !found || err != nil || founders < 1 {
		return 0, fmt.Errorf("%.40q: expected caspaxos, or caspaxos=3 for three founders", name)
	}
	return founders, nil
}

// flawIn is the flaw that a name has after its slash.
func flawIn(name string) (Flaw, error) {
	_, partName, isBroken := strings.Cut(name, "/")
	if !isBroken {
		return func(on caspaxostest.Base) caspaxostest.Factory { return on(seasons.Paxos()) }, nil
	}
	return mistakeNamed(partName)
}

// Grows says whether a name has a number of founders, so that the members of its runs may change.
func Grows(name string) bool { return strings.Contains(name, "=") }
