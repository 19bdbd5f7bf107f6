package rig

import (
	"fmt"
	"math"
	"slices"
	"time"

	"paxon/process"
)

// Holds is the fact that a job begins, at a replica that has applied so many commands.
type Holds struct {
	Term     uint64
	Commands int
}

// Takes is the fact that a leader gets a term for a request. Unlike a job, it may get one term many times.
type Takes Holds

// Sends is the fact that the job of a term sends a command.
type Sends struct {
	Command string
	Term    uint64
}

// Refuses is the fact that a job hears that its command has no effect.
type Refuses struct{ Command string }

// Knows is the fact that an incarnation has a version of the machine.
type Knows struct{ Version uint32 }

// Gets is the fact that a machine gets a command as its Number-th, with these fields of state.Command.
type Gets struct {
	Command string
	Number  int
	Time    time.Time
	Version uint32
	Term    uint64

	Known    uint32       // The version of the machine.
	Replicas []process.ID // These must have had Version. The list is empty once the members have changed.
}

func (f Holds) String() string   { return fmt.Sprintf("begins term %d", f.Term) }
func (f Takes) String() string   { return fmt.Sprintf("leads in term %d", f.Term) }
func (f Sends) String() string   { return fmt.Sprintf("sends %s in term %d", f.Command, f.Term) }
func (f Refuses) String() string { return fmt.Sprintf("answers that %s is fenced", f.Command) }
func (f Knows) String() string   { return fmt.Sprintf("has version %d", f.Version) }

func (f Gets) String() string {
	return fmt.Sprintf("gets %s with version %d, term %d and time %s",
		f.Command, f.Version, f.Term, f.Time.Format(time.RFC3339Nano))
}

// Judge is process.Fact.
func (Holds) Judge() process.Judge { return &termsJudge{} }

// Judge is process.Fact.
func (Takes) Judge() process.Judge { return &termsJudge{} }

// Judge is process.Fact.
func (Sends) Judge() process.Judge { return &termsJudge{} }

// Judge is process.Fact.
func (Refuses) Judge() process.Judge { return &termsJudge{} }

// Judge is process.Fact.
func (Knows) Judge() process.Judge { return &termsJudge{} }

// Judge is process.Fact.
func (Gets) Judge() process.Judge { return &termsJudge{} }

// endOfTime is later than the clocks of all correct replicas.
func endOfTime() time.Time { return time.Unix(0, math.MaxInt64) }

// termsJudge checks SM6 and SM7. It knows terms only from what jobs see and send.
type termsJudge struct {
	jobs    []Holds
	taken   []Holds // The first Takes of each term.
	holders map[uint64]process.ID
	sent    map[string]uint64
	refused map[string]bool
	got     map[string]Gets
	order   []Gets // The commands, as the first machine has got each.
	had     map[process.ID]uint32
	rewound time.Time // The time may go back to this one.
}

// Checks is process.NamingJudge.
func (*termsJudge) Checks(f process.Fact) []string {
	switch f.(type) {
	case Holds, Takes, Refuses:
		return []string{Fenced}
	case Gets:
		return []string{Agreed}
	}
	return nil
}

func (j *termsJudge) See(p process.ID, f process.Fact, fail failure) {
	switch f := f.(type) {
	case Holds:
		for _, job := range j.jobs {
			if job.Term == f.Term {
				fail(Fenced, "%v %v, which another job has had", p, f)
			}
		}
		j.jobs = append(j.jobs, f)
		j.begins(p, f, fail)
	case Takes:
		if !slices.ContainsFunc(j.taken, func(t Holds) bool { return t.Term == f.Term }) {
			j.taken = append(j.taken, Holds(f))
		}
		j.begins(p, Holds(f), fail)
	case Sends:
		set(&j.sent, f.Command, f.Term)
	case Refuses:
		if set(&j.refused, f.Command, true); j.got[f.Command].Number > 0 {
			fail(Fenced, "%v %v, but a machine has executed it", p, f)
		}
	case Rewinds:
		j.rewound = f.To
	case Knows:
		set(&j.had, p, max(j.had[p], f.Version))
	case Gets:
		j.agrees(p, f, fail)
		for _, job := range slices.Concat(j.jobs, j.taken) {
			j.fences(job, f, fail)
		}
		if j.refused[f.Command] || f.Term > 0 && f.Term != j.sent[f.Command] {
			fail(Fenced, "%v %v, but it was refused, or not sent in that term", p, f)
		}
	}
}

// begins checks that a term belongs to one process, which has seen the commands of earlier terms so far.
func (j *termsJudge) begins(p process.ID, job Holds, fail failure) {
	if holder := first(&j.holders, job.Term, p); holder != p {
		fail(Fenced, "%v %v, which %v has had", p, job, holder)
	}
	for _, command := range j.order {
		j.fences(job, command, fail)
	}
}

// fences checks that a job has seen a command of an earlier term at its beginning.
func (j *termsJudge) fences(job Holds, f Gets, fail failure) {
	if term := j.sent[f.Command]; 0 < term && term < job.Term && f.Number > job.Commands {
		fail(Fenced, "%s of term %d is command %d, but the job of term %d has begun after only %d",
			f.Command, term, f.Number, job.Term, job.Commands)
	}
}

func (j *termsJudge) agrees(p process.ID, f Gets, fail failure) {
	e := first(&j.got, f.Command, f)
	if f.Number == len(j.order)+1 {
		j.order = append(j.order, f)
	}
	var before Gets
	if f.Number > 1 && f.Number-2 < len(j.order) {
		before = j.order[f.Number-2]
	}
	if !j.rewound.IsZero() && j.rewound.Before(before.Time) {
		before.Time = j.rewound
	}
	switch {
	case !e.Time.Equal(f.Time) || e.Version != f.Version || e.Term != f.Term:
		fail(Agreed, "%v %v, but another machine %v", p, f, e)
	case f.Time.Before(before.Time) || f.Version < before.Version:
		fail(Agreed, "%v %v, but before that a machine %v", p, f, before)
	case f.Time.Equal(endOfTime()):
		fail(Agreed, "%v %v, which only a liar has stamped", p, f)
	case f.Version > f.Known:
		fail(Agreed, "%v %v, but its machine has only version %d", p, f, f.Known)
	}
	for _, q := range f.Replicas {
		if had, correct := j.had[q]; correct && had < f.Version { // The facts of a liar do not arrive.
			fail(Agreed, "%v %v, but %v has never had that version", p, f, q)
		}
	}
}
