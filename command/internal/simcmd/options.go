package simcmd

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"paxon/command/internal/cli"
	"paxon/command/internal/simulate"
	"paxon/command/internal/violation"
	"paxon/internal/codable"
	"paxon/internal/killboard/brokenmachine"
	"paxon/internal/killboard/flawed"
	"paxon/internal/tooling/scope"
	"paxon/machine/machinetest/rig"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/liar"
	"paxon/sim/replay"
)

// MaxProcesses is how many processes a simulation has at most: one for each bit of the random number that
// draws a partition.
const MaxProcesses = 63

// mostAcceptors is how many acceptors a run of package caspaxostest begins with at most.
const mostAcceptors = 5

// Options are the flags of paxon sim.
type Options struct {
	Program       cli.Program
	Processes     int
	Variant, Part string
	Seed, Seeds   uint64
	Steps         uint64 // The maximum number of events of a run.
	Faults        string
	Failover      string // A sim.Failing.
	Links         string // A sim.Linking.
	Aim           string // A sim.Aiming.
	Broadcasts    int
	Together      int
	Edits         int
	Joins, Terms  bool
	Liars         int
	Lies          string
	Duration      time.Duration
	Coverage      bool
	Trace         string // A file.
	Out           string // A folder.
	Replay        string // A file.
	// Given names the flags that the command line has, in alphabetical order.
	Given []string

	lies []liar.Lie // Those that Lies names.
}

func (o *Options) given(flag string) bool { return slices.Contains(o.Given, flag) }

// broken says whether the variant is one that is broken on purpose.
func (o *Options) broken() bool { return strings.HasPrefix(o.Variant, flawed.Prefix) }

// refusal returns an error if --part names a part that a variant cannot run alone.
func (o *Options) refusal(v seasons.Variant) error {
	switch o.Part {
	case string(sim.OfRegister):
		return scope.Alone(v, scope.Registers)
	case string(sim.OfConsensus):
		return scope.Alone(v, scope.Consensus)
	}
	return nil
}

// brokenMachine is the broken replica that the variant names, nil if it names none.
func (o *Options) brokenMachine() *brokenmachine.Part {
	for _, p := range brokenmachine.Parts() {
		if o.Variant == flawed.Prefix+p.Name {
			return &p
		}
	}
	return nil
}

// plan checks the flags, and gives the runs of each kind that they ask for. A wrong flag is a
// *cli.UsageError.
func (o *Options) plan(notes io.Writer) ([]simulate.Kind, error) {
	if err := o.fillIn(); err != nil {
		return nil, err
	}
	if o.Joins && !o.given("duration") {
		o.Duration = sim.JoinsDuration
	}
	if err := o.checkPart(); err != nil {
		return nil, err
	}
	if err := o.checkNumbers(); err != nil {
		return nil, err
	}
	faults, err := o.faults()
	if err != nil {
		return nil, err
	}
	if o.lies, err = liar.Parse(o.Lies); err != nil {
		return nil, cli.Usagef("--lies: %w", err)
	}
	variants, err := o.variants(notes)
	if err != nil {
		return nil, err
	}
	var kinds []simulate.Kind
	for _, v := range variants {
		if o.Variant == cli.Everything && (o.refusal(v) != nil || o.Joins && v.Fixed != "") {
			continue
		}
		if err := codable.Check(v); err != nil {
			return nil, fmt.Errorf("no real process can run %s: %w", v.Name, err)
		}
		if err := o.checkMembers(v); err != nil {
			return nil, err
		}
		of, err := o.kinds(v, faults)
		if err != nil {
			return nil, err
		}
		kinds = append(kinds, of...)
	}
	return kinds, o.checkFiles(kinds)
}

// checkMembers refuses the flags that ask for changes of the members, if a variant allows none.
func (o *Options) checkMembers(v seasons.Variant) error {
	const refusal = "--%s with %s, where %s: expected a variant whose members can change"
	switch {
	case v.Fixed == "":
	case o.Joins:
		return cli.Usagef(refusal, "joins", v.Name, v.Fixed)
	case o.given("edits") && o.Edits > 0 && o.Variant != cli.Everything:
		return cli.Usagef(refusal, "edits", v.Name, v.Fixed)
	}
	return nil
}

// faults is a configuration that has only the faults, the upsets, the links, and which runs have failover or
// are aimed.
func (o *Options) faults() (sim.Config, error) {
	c, err := sim.Config{Failover: sim.Failing(o.Failover), Links: sim.Linking(o.Links)}.WithFaults(o.Faults)
	if err != nil {
		return c, cli.Usagef("--faults: %w", err)
	}
	if !slices.Contains([]sim.Failing{"", sim.OddSeeds, sim.AllSeeds, sim.NoSeeds}, c.Failover) {
		return c, cli.Usagef("--failover %q: expected odd, all or none", o.Failover)
	}
	links := []sim.Linking{
		"", sim.PlainLinks, sim.OrderedLinks, sim.ThinLinks, sim.UnevenLinks, sim.MixedLinks,
	}
	if !slices.Contains(links, c.Links) {
		return c, cli.Usagef("--links %q: expected plain, ordered, thin, uneven or mixed", o.Links)
	}
	c.Aim = sim.Aiming(o.Aim)
	if !slices.Contains([]sim.Aiming{"", sim.AimSome, sim.AimAll, sim.AimNone}, c.Aim) {
		return c, cli.Usagef("--aim %q: expected some, all or none", o.Aim)
	}
	return c, o.checkUneven(c)
}

// checkUneven refuses flags with which no run is uneven, or which an uneven run would drop.
func (o *Options) checkUneven(c sim.Config) error {
	switch {
	case !o.given("links") || c.Links != sim.UnevenLinks:
	case o.Joins || o.Liars > 0 || o.Part == string(sim.OfMachine):
		return cli.Usagef("--links uneven with joins, liars or a machine: expected other links")
	case !c.Faults.Crashes || !c.Faults.Partitions || o.Broadcasts == 0 || o.Processes < 3:
		return cli.Usagef("--links uneven with --faults %s, %d broadcasts and %d processes: "+
			"expected crashes and partitions, some broadcasts, and at least 3 processes",
			o.Faults, o.Broadcasts, o.Processes)
	case o.given("aim") && c.Aim == sim.AimAll:
		return cli.Usagef("--aim all with --links uneven, whose runs have their own faults: " +
			"expected one of the two")
	}
	return nil
}

func (o *Options) checkNumbers() error {
	switch {
	case o.Processes < 1 || o.Processes > MaxProcesses:
		return cli.Usagef("--processes %d: expected 1 to %d", o.Processes, MaxProcesses)
	case o.Seeds < 1:
		return cli.Usagef("--seeds 0: expected at least 1")
	case o.Seed+o.Seeds < o.Seed:
		return cli.Usagef("--seed %d --seeds %d: expected the last seed to fit into 64 bits", o.Seed, o.Seeds)
	case o.Broadcasts < 0:
		return cli.Usagef("--broadcasts %d: expected at least 0", o.Broadcasts)
	case o.Edits < 0:
		return cli.Usagef("--edits %d: expected at least 0", o.Edits)
	case o.Liars < 0:
		return cli.Usagef("--liars %d: expected at least 0", o.Liars)
	case o.Liars == 0 && o.given("lies"):
		return cli.Usagef("--lies without liars: expected --liars 1 or more")
	case o.Together < 0:
		return cli.Usagef("--together %d: expected at least 0", o.Together)
	}
	return cli.CheckPositive("duration", o.Duration)
}

// fillIn gives a variant that is broken on purpose the runs that find it, where the command line has no
// values.
func (o *Options) fillIn() error {
	if o.brokenMachine() != nil {
		if o.given("part") && o.Part != string(sim.OfMachine) {
			return cli.Usagef("--variant %s with --part %s: expected --part machine", o.Variant, o.Part)
		}
		o.Part = string(sim.OfMachine)
		if !o.given("edits") && !o.brokenMachine().Change.Edits {
			o.Edits = 0
		}
		if !o.given("liars") && o.brokenMachine().Change.Liars {
			o.Liars = 1
		}
		if !o.given("links") {
			o.Links = ""
		}
		if !o.given("aim") {
			o.Aim = ""
		}
		if !o.given("joins") {
			o.Joins = o.brokenMachine().Change.Joins
		}
		return nil
	}
	if !o.broken() {
		return nil
	}
	c, err := flawed.ByName(o.Variant)
	if err != nil {
		return &cli.UsageError{Err: err}
	}
	runs := c.Config()
	for flag, fill := range map[string]func(){
		"processes":  func() { o.Processes = runs.Processes },
		"faults":     func() { o.Faults = runs.FaultList() },
		"failover":   func() { o.Failover = string(runs.Failover) },
		"links":      func() { o.Links = string(runs.Links) },
		"aim":        func() { o.Aim = string(runs.Aim) },
		"broadcasts": func() { o.Broadcasts = runs.Broadcasts },
		"together":   func() { o.Together = runs.Together },
		"edits":      func() { o.Edits = runs.Edits },
		"liars":      func() { o.Liars = runs.Liars },
		"lies":       func() { o.Lies = liar.Format(runs.Lies) },
		"duration":   func() { o.Duration = runs.Duration },
	} {
		if !o.given(flag) {
			fill()
		}
	}
	return nil
}

// checkPart refuses flags that runs of a part alone have no use for.
func (o *Options) checkPart() error {
	if o.Part == string(sim.OfBroadcast) || o.Part == string(sim.OfMachine) || o.Part == cli.Everything {
		return nil
	}
	for _, flag := range []string{
		"steps", "faults", "failover", "broadcasts", "together", "duration", "edits", "joins", "liars",
		"links", "aim",
	} {
		if o.given(flag) {
			return cli.Usagef("--%s with --part %s: it is for --part tob", flag, o.Part)
		}
	}
	switch {
	case o.Part != string(sim.OfCASPaxos):
	case o.given("variant"):
		return cli.Usagef("--variant with --part caspaxos: expected none, as it uses the registers of paxos")
	case o.Processes > mostAcceptors:
		return cli.Usagef("--processes %d with --part caspaxos: expected 1 to %d, the most acceptors that "+
			"a run begins with", o.Processes, mostAcceptors)
	}
	return nil
}

// checkFiles refuses a trace or a folder that these runs cannot leave.
func (o *Options) checkFiles(kinds []simulate.Kind) error {
	switch {
	case o.Trace != "" && (o.Seeds != 1 || len(kinds) > 1 || kinds[0].Trace == nil):
		return cli.Usagef("--trace with --seeds %d, --variant %s, --part %s: "+
			"expected a single --seed, and variant, of --part tob or caspaxos, or machine",
			o.Seeds, o.Variant, o.Part)
	case o.Out == "":
		return nil
	case o.Joins:
		return cli.Usagef("--out with --joins: no schedule holds such a run: expected --trace")
	case len(kinds) > 1 || o.Part != string(sim.OfBroadcast):
		return cli.Usagef("--out with --variant %s, --part %s: expected a single variant, of --part tob",
			o.Variant, o.Part)
	case violation.Missing(o.Out) != nil:
		return cli.Usagef("--out: %w", violation.Missing(o.Out))
	}
	return nil
}

func (o *Options) variants(notes io.Writer) ([]seasons.Variant, error) {
	if o.Part == string(sim.OfCASPaxos) {
		return []seasons.Variant{seasons.Paxos()}, nil
	}
	if o.brokenMachine() != nil {
		v := o.brokenMachine().Variant()
		v.Name = o.Variant
		return o.sized(v)
	}
	if o.Variant == cli.Everything {
		var all []seasons.Variant
		for _, e := range o.Program.Accepting(notes, o.Processes, MaxProcesses) {
			if !DropsAPart(e.Variant, e.Variant.Usual(3)) {
				all = append(all, e.Variant)
			}
		}
		return o.tolerant(all)
	}
	v, err := replay.In(o.Program.Catalog).Variant(o.Variant)
	if err != nil {
		return nil, cli.Usagef("--variant: %w", err)
	}
	return o.sized(v)
}

// DropsAPart reports whether a run without faults shows an undeclared replacement. The catalog omits only the
// mixes with a declared one.
func DropsAPart(v seasons.Variant, processes int) bool {
	c := sim.DefaultConfig(v, processes)
	c.Faults = sim.Faults{}
	found := sim.Run(c, 0, nil).Violation
	return found != nil && strings.Contains(found.Detail, " never runs: ")
}

// sized checks the numbers of processes and liars for a single variant.
func (o *Options) sized(v seasons.Variant) ([]seasons.Variant, error) {
	if !o.given("processes") {
		o.Processes = o.enough(v)
	}
	if err := cli.CheckNumber(v, o.Processes, MaxProcesses); err != nil {
		return nil, err
	}
	if err := sim.CheckLiars(v, o.Processes, o.Liars); err != nil {
		return nil, cli.Usagef("--liars %d: %w", o.Liars, err)
	}
	return []seasons.Variant{v}, nil
}

// tolerant keeps the variants that tolerate the liars.
func (o *Options) tolerant(all []seasons.Variant) ([]seasons.Variant, error) {
	all = slices.DeleteFunc(all, func(v seasons.Variant) bool {
		return sim.CheckLiars(v, o.enough(v), o.Liars) != nil
	})
	if len(all) == 0 {
		return nil, cli.Usagef("--liars %d: no variant tolerates so many of %d processes: expected fewer, "+
			"or more --processes", o.Liars, o.Processes)
	}
	return all, nil
}

// enough is the number of processes of a variant's runs. Without --processes it grows with the liars.
func (o *Options) enough(v seasons.Variant) int {
	n := o.Processes
	if o.Variant == cli.Everything {
		n = v.Usual(n)
	}
	for v.Liars != nil && !o.given("processes") && n < MaxProcesses && v.Liars(n) < o.Liars {
		n++
	}
	return n
}

// config is the whole runs of one variant.
func (o *Options) config(v seasons.Variant, faults sim.Config) sim.Config {
	c := sim.UsualConfig(v, v.Roles.Processes(o.enough(v)))
	c.Faults, c.Upsets, c.Failover, c.Links = faults.Faults, faults.Upsets, faults.Failover, faults.Links
	c.Aim, c.Broadcasts, c.Together = faults.Aim, o.Broadcasts, o.Together
	c.Duration, c.Steps, c.Edits = o.Duration, o.Steps, o.Edits
	c.Liars, c.Lies, c.Joins = o.Liars, o.lies, o.Joins
	return c
}

// kinds are the runs of one variant.
func (o *Options) kinds(v seasons.Variant, faults sim.Config) ([]simulate.Kind, error) {
	if o.Terms && o.Part != string(sim.OfMachine) {
		return nil, cli.Usagef("--terms with --part %s: expected --part machine", o.Part)
	}
	if o.Part == string(sim.OfCASPaxos) {
		return []simulate.Kind{simulate.CASPaxos(o.Processes)}, nil
	}
	c := o.config(v, faults)
	if o.Part == string(sim.OfMachine) {
		var change rig.Change
		if p := o.brokenMachine(); p != nil {
			change = p.Change
		}
		change.Terms = change.Terms || o.Terms
		return []simulate.Kind{simulate.Machine(c, change)}, nil
	}
	if err := o.refusal(v); err != nil {
		return nil, cli.Usagef("--part %s: %w, with --part tob", o.Part, err)
	}
	all := []simulate.Kind{simulate.Broadcast(c)}
	if scope.Alone(v, scope.Consensus) == nil {
		all = append(all, simulate.Consensus(v, c.Processes, c.Disks))
	}
	if scope.Alone(v, scope.Registers) == nil {
		all = append(all, simulate.Registers(v, c.Processes, c.Disks))
	}
	if o.Part == cli.Everything {
		return all, nil
	}
	for _, k := range all {
		if string(k.Part) == o.Part {
			return []simulate.Kind{k}, nil
		}
	}
	return nil, cli.Usagef("--part %q: expected tob, consensus, register or all, or caspaxos or machine",
		o.Part)
}
