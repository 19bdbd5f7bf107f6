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

// jobs checks that each term has one job, which has seen all commands of earlier terms at its beginning.
func (j judge) jobs() (reason string) {
	first := map[uint64]Operation{}
	for _, o := range j.Operations {
		if earlier, known := first[o.Job.Term]; known && earlier.Job != o.Job {
			return fmt.Sprintf("SM6 Fenced: %v has the job %+v, and %v the job %+v: expected one in a term",
				earlier.Process, earlier.Job, o.Process, o.Job)
		} else if known {
			continue
		}
		first[o.Job.Term] = o
		unseen := j.Final[min(max(o.Job.Saw, 0), len(j.Final)):]
		late := func(e Entry) bool { return 0 < e.Term && e.Term < o.Job.Term }
		if i := slices.IndexFunc(unseen, late); i >= 0 {
			return fmt.Sprintf("SM6 Fenced: %v has begun term %d without %+v: expected that a job sees all "+
				"commands of earlier terms", o.Process, o.Job.Term, unseen[i])
		}
	}
	return ""
}
