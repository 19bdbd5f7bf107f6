package journals

import (
	"fmt"
	"slices"
)

// agreed checks that neither the time nor the version goes back. They are a part of each State, so the check
// of SM1 finds a replica that has got others.
func (j judge) agreed() (reason string) {
	for i := 1; i < len(j.Final); i++ {
		if before, e := j.Final[i-1], j.Final[i]; e.Time < before.Time || e.Version < before.Version {
			return fmt.Sprintf("SM7 Agreed: %+v follows %+v: expected no earlier time, and no lower version",
				e, before)
		}
	}
	return ""
}

// fenced checks that each command has the term of the job that has sent it, and follows none of a later term.
func (j judge) fenced() (reason string) {
	var last Entry
	for _, e := range j.Final {
		switch o := j.commands[e.Value].first; {
		case o.InTerm != (e.Term > 0), o.InTerm && o.Job.Term > 0 && o.Job.Term != e.Term:
			return fmt.Sprintf("SM6 Fenced: %q took effect in term %d: expected the term of its sender, "+
				"or 0 if no job has sent it", e.Value, e.Term)
		case e.Term >= last.Term:
			last = e
		case e.Term > 0:
			return fmt.Sprintf("SM6 Fenced: %+v follows %+v: expected no command of an ended term", e, last)
		}
	}
	return ""
}

// jobs checks that each term has one process and one job. Both that job and each caller of AsLeader must have
// seen all commands of earlier terms.
func (j judge) jobs() (reason string) {
	holders, jobs, checked := map[uint64]Operation{}, map[uint64]Job{}, map[Job]bool{}
	for _, o := range j.Operations {
		if o.Job.Term == 0 {
			continue
		}
		earlier, held := holders[o.Job.Term]
		if job, begun := jobs[o.Job.Term]; begun && !o.Job.Leader && job != o.Job {
			return fmt.Sprintf("SM6 Fenced: %v has the job %+v, and %v the job %+v: expected one in a term",
				earlier.Process, job, o.Process, o.Job)
		}
		if held && earlier.Process != o.Process && (earlier.Job.Leader || o.Job.Leader) {
			return fmt.Sprintf("SM6 Fenced: %v and %v have term %d: expected one process in a term",
				earlier.Process, o.Process, o.Job.Term)
		}
		holders[o.Job.Term] = o
		if !o.Job.Leader {
			jobs[o.Job.Term] = o.Job
		}
		if checked[o.Job] {
			continue
		}
		checked[o.Job] = true
		unseen := j.Final[min(max(o.Job.Saw, 0), len(j.Final)):]
		late := func(e Entry) bool { return 0 < e.Term && e.Term < o.Job.Term }
		if i := slices.IndexFunc(unseen, late); i >= 0 {
			return fmt.Sprintf("SM6 Fenced: %v has begun term %d without %+v: expected that a job sees all "+
				"commands of earlier terms", o.Process, o.Job.Term, unseen[i])
		}
	}
	return ""
}
