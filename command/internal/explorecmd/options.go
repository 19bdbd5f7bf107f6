package explorecmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/cmd/paxon/violation"
	"paxon/command/internal/cli"
	"paxon/explore"
	"paxon/explore/setting"
	"paxon/internal/scope"
	"paxon/sim"
	"paxon/sim/replay"
)

// Options are the flags of paxon explore.
type Options struct {
	Program cli.Program
	setting.Setting
	Text            Text
	Proposers       int
	States          uint64 // Where the search is cut, 0 for no limit; so are Depth and Memory.
	Depth           int
	Memory          uint64 // In MiB.
	Workers         int
	Twins           bool
	Table           bool
	Schedule, Trace string // Files.
	Out             string // A folder.
	// Given names the flags that the command line has, in alphabetical order.
	Given []string

	contends bool           // The bounds are those of contend.
	crashes  bool           // They are those of withCrash.
	result   explore.Result // Once the search has ended.
}

// Text has the flags that become parts of the Setting once they are read.
type Text struct {
	Part, Property                                string
	Rounds, Broadcasts, Elections, Beats, Quorums string // Lists of numbers.
	Reads, Views, Without                         string
}

func (o *Options) given(flag string) bool { return slices.Contains(o.Given, flag) }

// plan checks the flags, and gives the search that they ask for.
func (o *Options) plan() (explore.Config, error) {
	err := o.read()
	var c explore.Config
	if err == nil {
		err = o.checkNumber()
	}
	if err == nil {
		c, err = o.Config()
	}
	switch {
	case err != nil:
		return c, &cli.UsageError{Err: err}
	case o.Workers < 1:
		return c, cli.Usagef("--workers %d: expected at least 1", o.Workers)
	case o.Depth < 0:
		return c, cli.Usagef("--max-depth %d: expected at least 0", o.Depth)
	case o.Trace != "":
		return c, cli.Usagef("--trace: expected --schedule with it; " +
			"what a search finds leaves its trace in a folder")
	case o.Out != "" && violation.Missing(o.Out) != nil:
		return c, cli.Usagef("--out: %w", violation.Missing(o.Out))
	}
	if o.contends { // Not every variant can make the other marks within these bounds.
		c.Model.Sometimes = c.Model.Sometimes[:1]
	}
	if o.crashes { // The search without a crash has demanded the marks.
		c.Model.Sometimes = nil
	}
	c.States, c.Depth, c.Bytes = o.States, o.Depth, o.Memory<<20
	c.Workers, c.Twins = o.Workers, o.Twins
	return c, nil
}

// checkNumber refuses a number of processes that the variant does not take. Others are for Config to refuse.
func (o *Options) checkNumber() error {
	v, err := replay.In(o.Catalog).Variant(o.Variant)
	if err != nil || o.Processes < 1 {
		return nil //nolint:nilerr // Config says what is wrong with the name.
	}
	return cli.CheckNumber(v, o.Processes, setting.MaxProcesses)
}

// read completes the setting with the flags that are given as text.
func (o *Options) read() (err error) {
	o.Catalog, o.Part = o.Program.Catalog, setting.Part(o.Text.Part)
	if o.Text.Part == string(sim.OfBroadcast) { // The name that paxon sim has for it.
		o.Part = setting.Broadcast
	}
	lists := []struct {
		text string
		to   *[]int
		flag string
	}{
		{o.Text.Rounds, &o.Rounds, "rounds"},
		{o.Text.Broadcasts, &o.Broadcasts, "broadcasts"},
		{o.Text.Elections, &o.Elections, "elections"},
		{o.Text.Beats, &o.Beats, "beats"},
		{o.Text.Reads, &o.Reads, "reads"},
		{o.Text.Views, &o.Views, "views"},
		{o.Text.Quorums, &o.Quorums, "quorums"},
	}
	for _, l := range lists {
		if *l.to, err = setting.ParseNumbers(l.text); err != nil {
			return fmt.Errorf("--%s: %w", l.flag, err)
		}
	}
	if o.Proposers < 1 || o.Proposers > o.Processes {
		return fmt.Errorf("--proposers %d: expected 1 to %d", o.Proposers, o.Processes)
	}
	if o.Suspicions < 0 {
		return fmt.Errorf("--suspicions %d: expected at least 0", o.Suspicions)
	}
	if o.given("suspicions") {
		o.Suspicions = cmp.Or(o.Suspicions, setting.NoSuspicions)
	}
	o.fillIn()
	if o.Text.Without != "" {
		o.Without = strings.Split(o.Text.Without, ",")
	}
	if o.Text.Property != "" {
		v, _ := o.variant()
		o.Property, err = scope.Property(o.Text.Property, append(setting.Properties(), v.Properties...))
	}
	return err
}

// fillIn gives the setting defaults that depend on the part.
func (o *Options) fillIn() {
	if (o.Part == setting.CASPaxos || o.Part == setting.Machine) && !o.given("variant") {
		o.Variant = "paxos"
	}
	if v, err := replay.In(o.Catalog).Variant(o.Variant); err == nil && v.Liars != nil {
		o.fillInLiar()
		return
	}
	switch o.Part {
	case setting.CASPaxos:
		o.Rounds, o.Changes = nil, cmp.Or(o.Changes, "append;cas")
	case setting.Machine:
		o.Scene, o.Machine = cmp.Or(o.Scene, "fetch"), cmp.Or(o.Machine, setting.Machines()[0])
		if !o.given("rounds") {
			o.Rounds = nil
		}
	case setting.Broadcast:
		if o.Edit != "" {
			o.fillInEdit()
		} else if o.Text.Broadcasts == "" {
			o.Broadcasts, o.Elections = []int{1}, []int{1}
		}
	case setting.Register, setting.Consensus:
		if len(o.Rounds) == 1 {
			o.Rounds = slices.Repeat(o.Rounds, o.Proposers)
		}
	}
}

// fillInLiar gives a search of a Byzantine variant two views, of which the liar leads the first.
func (o *Options) fillInLiar() {
	if !o.given("rounds") && !o.given("proposers") {
		o.Rounds = nil
	}
	if !o.given("liar") {
		o.Liar = 1
	}
	if !o.given("views") {
		o.Views = []int{1, 2}
	}
}

// fillInEdit gives a search with an edit two founders of four processes, two proposers, and the first
// instance of the new configuration.
func (o *Options) fillInEdit() {
	if !o.given("processes") && !o.given("members") {
		o.Processes, o.Members = 4, 2
	}
	if !o.given("instances") {
		o.Instances = max(o.Window, 1) + 1
	}
	if !o.given("broadcasts") {
		o.Broadcasts = []int{0, 1}
	}
	if !o.given("elections") {
		o.Elections = []int{0, 1}
	}
}
