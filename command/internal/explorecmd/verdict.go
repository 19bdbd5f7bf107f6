package explorecmd

import (
	"fmt"

	"paxon/command/internal/cli"
	"paxon/internal/prose"
)

// verdictOf describes the results of some searches. A search that was cut proves nothing, and never passes.
func verdictOf(searches []*Options) (v cli.Verdict) {
	var states uint64
	var cuts []string
	for _, o := range searches {
		r := o.result
		states += r.States
		switch {
		case r.Violation != nil:
			v.Failure = r.Violation.Property + " breaks after " + prose.Counted(len(r.Schedule), "choice")
		case r.Cut != "":
			cuts = append(cuts, r.Cut)
		case len(r.Never) > 0:
			v.Failure = fmt.Sprintf("the search shows too little, as no run has the event %q", r.Never[0])
		}
	}
	v.Done = prose.Counted(states, "state")
	switch {
	case len(cuts) == 0:
		v.Success = "passed: the checked properties hold in all " + v.Done + " within these bounds"
	case len(searches) == 1:
		v.Success = "no error found, but the search stopped at " + cuts[0]
	default:
		v.Success = fmt.Sprintf("no error found, but %d of %d searches stopped at a limit",
			len(cuts), len(searches))
	}
	return v
}
