package simcmd

import (
	"fmt"

	"paxon/command/internal/cli"
)

// verdict describes the runs of some kinds, of which all has those that have begun.
func (o *Options) verdict(all []hunted, kinds int) cli.Verdict {
	var runs uint64
	var fallen []hunted
	for _, h := range all {
		runs += h.Runs
		if h.violation != nil {
			fallen = append(fallen, h)
		}
	}
	v := cli.Verdict{
		Success: "passed: the checked properties held in " + cli.Counted(runs, "random run"),
		Done:    fmt.Sprintf("%d of %.0f runs", runs, float64(o.Seeds)*float64(kinds)),
	}
	if len(fallen) > 0 {
		first := fallen[0].violation
		v.Failure = fmt.Sprintf("%s breaks in seed %d of %s",
			first.Violation.Property, first.Seed, fallen[0].what())
	}
	if len(fallen) > 1 {
		v.Failure += fmt.Sprintf("; %d rows have failed", len(fallen))
	}
	return v
}
