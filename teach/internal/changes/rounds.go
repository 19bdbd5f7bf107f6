package changes

import (
	"paxon/caspaxos"
	"paxon/process"
	"paxon/register"
)

// rounds has a short name for each round of the key. A real turn has 13 digits. A short one counts from 1 for
// each number of each process, so the order of rounds stays. A prepare and the accept after it share a name,
// as in the paper: no round lies between their turns.
type rounds struct {
	names map[register.Round]register.Round
	last  map[register.Round]turn   // By the number and the process.
	ages  map[register.Round]uint64 // Of the proposer when it began a round, by the short name.
}

// turn is a short turn.
type turn struct {
	count    process.Incarnation
	prepares bool // No accept has this name yet.
}

func newRounds() *rounds {
	return &rounds{
		names: map[register.Round]register.Round{}, last: map[register.Round]turn{},
		ages: map[register.Round]uint64{},
	}
}

// learn names the round of a request, if it is new.
func (r *rounds) learn(m caspaxos.Ask) {
	if r.knows(m.Round) {
		return
	}
	name := register.Round{Number: m.Round.Number, Process: m.Round.Process}
	last := r.last[name]
	next := turn{last.count + 1, m.Kind == caspaxos.Prepare}
	if last.prepares && !next.prepares {
		next.count = last.count
	}
	r.last[name] = next
	name.Incarnation = next.count
	r.names[m.Round] = name
	r.ages[name] = m.Age
}

func (r *rounds) knows(k register.Round) bool {
	_, known := r.names[k]
	return known
}

// short is the name of a round. A round that no proposer has sent, such as a floor, is its own name.
func (r *rounds) short(k register.Round) register.Round {
	if r.knows(k) {
		return r.names[k]
	}
	return k
}
