package simcmd

import (
	"fmt"
	"time"

	"paxon/command/internal/cli"
	"paxon/internal/prose"
	"paxon/sim"
)

// Verdict describes the runs of some kinds, of which all has those that have begun.
func (o *Options) Verdict(all []Hunted, kinds int) cli.Verdict {
	var runs uint64
	var late time.Duration
	var fallen []Hunted
	for _, h := range all {
		runs, late = runs+h.Runs, max(late, h.Late)
		if h.Violation != nil {
			fallen = append(fallen, h)
		}
	}
	v := cli.Verdict{
		Success: "passed: the checked properties held in " + prose.Counted(runs, "random run"),
		Done:    fmt.Sprintf("%d of %.0f runs", runs, float64(o.Seeds)*float64(kinds)),
	}
	v.Success += o.idleness(all)
	if late > 0 {
		v.Success += fmt.Sprintf("; the slowest ended %.1fs after its faults, where %v are usual",
			late.Seconds(), sim.Timely)
	}
	if len(fallen) > 0 {
		first := fallen[0].Violation
		v.Failure = fmt.Sprintf("%s breaks in seed %d of %s",
			first.Violation.Property, first.Seed, fallen[0].what())
	}
	if len(fallen) > 1 {
		v.Failure += fmt.Sprintf("; %d rows have failed", len(fallen))
	}
	return v
}

// noOrder continues the success of runs that have delivered nothing.
const noOrder = ", but no message was delivered, so no order was checked"

// idleness continues the success of runs that had nothing to order. It is empty for other runs.
func (o *Options) idleness(all []Hunted) string {
	for _, h := range all {
		switch {
		case h.Part == sim.OfMachine && o.Broadcasts == 0:
			return ", but no client sent a command, because --broadcasts is 0"
		case h.Part == sim.OfBroadcast && h.Delivered == 0 && len(all) == 1:
			return noOrder
		case h.Part == sim.OfBroadcast && h.Delivered == 0:
			return noOrder + " for " + h.what()
		}
	}
	return ""
}
