package teachcmd

import (
	"cmp"
	"fmt"
	"slices"

	"paxon/command/internal/cli"
	"paxon/internal/killboard/flawed"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/teach"
)

// plain is the variant without seasons.
const plain = "paxos"

// newRun returns the fragment of the run that the flags describe, or of the program's own season.
func (o *Options) newRun() (string, error) {
	name := cmp.Or(o.Variant, o.ownSeason())
	if name == "" && o.runFlag() == "" {
		return "", nil
	}
	subject, err := o.library().Subject(cmp.Or(name, plain))
	if err != nil {
		return "", fmt.Errorf("--variant: %w", err)
	}
	v := subject.Variant
	onlyLevel, ownNumber := o.library().Setting(v.Name)
	processes := cmp.Or(o.Processes, ownNumber, usualNumber(v))
	if err := cli.CheckNumber(v, processes, teach.MostProcesses); err != nil {
		return "", err
	}
	level := sim.LevelAll // A season may change any part.
	if v.Name == plain {
		level = sim.LevelConsensus
	}
	s := sim.NewSchedule(v, cmp.Or(sim.Level(o.Level), onlyLevel, level), processes)
	_, err = o.library().Open(s)
	return teach.Fragment(teach.Link{Schedule: s}), err
}

// ownSeason names the first variant that paxon lacks, or is "".
func (o *Options) ownSeason() string {
	standard := catalog.Names()
	for _, name := range o.Program.Catalog.Names() {
		if !slices.Contains(standard, name) {
			return name
		}
	}
	return ""
}

// usualNumber is the least number of processes from 3 on that suits a variant. Smaller numbers come last.
func usualNumber(v seasons.Variant) int {
	broken, _ := flawed.ByName(v.Name) // Zero for a sound one.
	least := max(3, broken.Processes)
	for n := least; n <= teach.MostProcesses; n++ {
		if v.Check(n) == nil {
			return n
		}
	}
	for n := least - 1; n > 0; n-- {
		if v.Check(n) == nil {
			return n
		}
	}
	return least
}
