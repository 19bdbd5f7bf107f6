package judge

import (
	"fmt"
	"maps"
	"strings"

	"paxon/teach"
	"paxon/teach/labs/internal/replica"
	"paxon/teach/labs/kit"
)

// The trials of lab 10, beside the calm one, and its demands on the parts.
const (
	leaderKilled       = "Leader killed"
	allKilled          = "All killed"
	killedInFsync      = "Killed during an fsync"
	killedAfterPromise = "Killed after a promise"
	killedAtRandom     = "Killed at random"

	partsPass  = "Parts pass their labs"
	partsCount = "Parts earn points in their labs"
)

// Lab10 is the exam of a copy, a propose and an election as three real processes. Each process is the
// running program again, with the same arguments: there, Exam.Judge serves the judge and never returns.
func Lab10[C kit.Copy, D kit.Detector](
	newCopy func(kit.Net, kit.Disk) C, propose kit.Propose, newDetector kit.NewDetector[D], elect kit.Elect,
) *Exam {
	s := &system{
		replica: replica.Parts{
			Registers: kit.Durable(newCopy), Propose: propose, Omega: kit.Omega(newDetector), Elect: elect,
		},
		parts: []part{
			{"copy", Lab2(newCopy)}, {"propose", Lab3(propose)}, {"election", Lab5(newDetector, elect)},
		},
	}
	for _, p := range s.parts { // One page has the subjects of all three.
		p.exam.yours.Variant.Name += "/" + p.name
		p.exam.sound.Variant.Name += "/" + p.name
		p.exam.begins[0].Variant = p.exam.yours.Variant.Name
	}
	return &Exam{lab: 10, system: s}
}

// system is the parts of lab 10.
type system struct {
	replica replica.Parts
	parts   []part
}

type part struct {
	name string
	exam *Exam
}

func (s *system) library() teach.Library {
	all := teach.Library{Promises: map[string]string{}}
	for _, p := range s.parts {
		own := p.exam.Library()
		all.Subjects = append(all.Subjects, own.Subjects...)
		maps.Copy(all.Promises, own.Promises)
	}
	return all
}

// lapse is the failure of a trial with real processes.
type lapse struct {
	trial   string // Or sim.NoPanic, if a process has ended by itself.
	text    string
	history string
}

// judgeSystem runs the trials. The real processes show that something is wrong, and the exams of the parts
// show what.
func (e *Exam) judgeSystem(o Options) Result {
	lapses, tried, err := e.runTrials(o)
	if err != nil {
		r := Refused(e.lab, "The judge cannot run its three processes.", err.Error())
		r.Unjudged = true
		return r
	}
	var failed []string
	for _, l := range lapses {
		failed = append(failed, l.trial)
	}
	r, wrong := e.system.firstMistake(o)
	switch {
	case wrong == nil && len(lapses) == 0:
		return passed(e.lab, tried+" No line was lost or changed, and each part passes its own lab.")
	case wrong == nil:
		r = Refused(e.lab, "Each part passes its own lab, where it has only one slot.", "")
		r.Verdict.Question = "What does a part assume that holds only for the first slot?"
	default:
		if failed = append(failed, partsPass); !r.Counts() { // A trial can pass without any copy.
			failed = append(failed, partsCount)
		}
		r.Verdict.Text = fmt.Sprintf("The simulator shows a mistake in your %s, in the folder lab%d. %s",
			o.words().Say(wrong.name), wrong.exam.lab, r.Verdict.Text)
	}
	lead := "The real processes have passed their trials, by luck."
	if len(lapses) > 0 {
		lead, r.Verdict.Output = lapses[0].text, strings.TrimSpace(lapses[0].history+"\n\n"+r.Verdict.Output)
	}
	r.Verdict.Title, r.Verdict.Text, r.Failed = title(e.lab, "not passed"), lead+"\n\n"+r.Verdict.Text, failed
	return r
}

// firstMistake is the verdict on the first part that fails its own exam. The part is nil if all pass.
func (s *system) firstMistake(o Options) (Result, *part) {
	for _, p := range s.parts {
		own := Options{Grade: o.Grade, Seed: o.Seed, Words: o.Words}
		own.Progress = func(step string) { o.Progress("your " + o.words().Say(p.name) + ": " + step) }
		if r := p.exam.Judge(own); !r.Verdict.Passed {
			return r, &p
		}
	}
	return Result{}, nil
}
