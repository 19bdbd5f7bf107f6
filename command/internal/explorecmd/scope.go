package explorecmd

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"paxon/command/internal/cli"
	"paxon/explore"
	"paxon/explore/setting"
	"paxon/internal/tooling/scope"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/replay"
)

// variant is the composition that is searched. Broken versions of CASPaxos and of replicas are none.
func (o *Options) variant() (v seasons.Variant, is bool) {
	v, err := replay.In(o.Program.Catalog).Variant(o.Variant)
	return v, err == nil
}

// searches plans what a command line asks for, so that no search begins before all flags are checked.
func (o *Options) searches() ([]*Options, error) {
	all, err := o.choose()
	if err != nil {
		return nil, err
	}
	for _, one := range all {
		if err := one.plan(); err != nil {
			return nil, err
		}
	}
	restarts := func(one *Options) bool { return one.AsPrinted && one.Recoveries > 0 }
	if o.AsPrinted && !slices.ContainsFunc(all, restarts) {
		return nil, cli.Usagef("--as-printed without a restart: expected --crashes 1 --recoveries 1, or more")
	}
	repeats := func(one *Options) bool { // The model may allow no crash, or no restart.
		return one.crashes && one.faults() == all[0].faults()
	}
	return slices.DeleteFunc(all, repeats), nil
}

// choose lists the searches. Without --part they depend on what the variant has changed: searches of
// consensus, one of the broadcast, or both. A flag holds for each search that can use it.
func (o *Options) choose() ([]*Options, error) {
	v, is := o.variant()
	if !is || o.given("part") || o.Table || v.Liars != nil || v.Rows {
		return []*Options{o}, nil
	}
	changed := scope.Changed(v)
	below := len(changed) == 0 || changed[0] == scope.Registers || changed[0] == scope.Consensus
	above := slices.Contains(changed, scope.Broadcast)
	var all []*Options
	if scope.Uses(v, scope.Consensus) && (below || o.givenAny("rounds", "proposers", "as-printed")) {
		all = o.ofConsensus(above)
	}
	if above {
		all = append(all, o.ofBroadcast(len(all) > 0))
	}
	if len(all) == 0 {
		return nil, cli.Usagef("--variant %s changes only %s, and a search has its own links and leader: "+
			"expected %s sim --variant %s, or --part to search the rest",
			v.Name, scope.List(changed), o.Program.Name, v.Name)
	}
	return all, nil
}

// ofConsensus is the search of the flags, and one with a crash and a restart where the flags leave that open.
// Before a search of the broadcast, they leave its own flags to it.
func (o *Options) ofConsensus(beforeBroadcast bool) []*Options {
	first := *o
	first.Text.Part = string(setting.Consensus)
	if beforeBroadcast {
		first.Text.Broadcasts, first.Text.Elections, first.Text.Beats, first.Text.Reads = "", "", "", ""
		first.Together, first.Handed = 0, 0
		first.Edit, first.Window, first.Members = "", 0, 0
	}
	if o.given("crashes") && (o.Crashes == 0 || o.given("recoveries")) {
		return []*Options{&first}
	}
	second := first.withCrash()
	first.Recoveries = 0 // They are absent, or have no crash here.
	return []*Options{&first, second}
}

// withCrash is the same search with a crash and a restart. A complete one has 100 times the states, so it
// ends early. It finds the violations that take few steps.
func (o *Options) withCrash() *Options {
	const states = 50_000
	with := *o
	with.crashes = true
	if !o.given("recoveries") {
		with.Recoveries = 1
	}
	with.crashBeforeRecoveries()
	if !o.given("max-states") {
		with.States = states
	}
	return &with
}

// crashBeforeRecoveries fills in --crashes: one for each recovery, and at least one.
func (o *Options) crashBeforeRecoveries() {
	if !o.given("crashes") {
		o.Crashes = max(1, o.Recoveries)
	}
}

// ofBroadcast is the search of the broadcast. After searches of consensus, it leaves their own flags to them.
func (o *Options) ofBroadcast(afterConsensus bool) *Options {
	one := *o
	one.Text.Part = string(setting.Broadcast)
	open := !o.given("broadcasts") || !o.given("elections") || !o.given("instances")
	one.contends = open && o.Edit == "" && o.Processes > 1
	if o.Recoveries > 0 {
		one.crashBeforeRecoveries()
	}
	if !afterConsensus {
		return &one
	}
	one.AsPrinted = false
	proposers := func(flag string) bool { return flag == "proposers" }
	one.Given = slices.DeleteFunc(slices.Clone(o.Given), proposers)
	rounds, _ := setting.ParseNumbers(o.Text.Rounds) // The plan of consensus reports a mistake.
	if len(rounds) > 1 {
		one.Text.Rounds = fmt.Sprint(slices.Max(rounds))
	}
	return &one
}

// chosen is the flags of a search whose part the command line has left open.
func (o *Options) chosen() string {
	text := "--part " + string(o.Part)
	if o.crashes {
		text += fmt.Sprintf(" --crashes %d --recoveries %d --max-states %d",
			o.Crashes, o.Recoveries, o.States)
	}
	if o.Part == setting.Broadcast {
		text += fmt.Sprintf(" --broadcasts %s --elections %s --instances %d",
			setting.Numbers(o.Broadcasts), setting.Numbers(o.Elections), o.Instances)
	}
	return text
}

// printScope says what some searches without a violation have covered.
func printScope(w io.Writer, searches []*Options) error {
	var verdict scope.Verdict
	for _, o := range searches {
		verdict.Variant, _ = o.variant()
		if len(o.ran()) > len(verdict.Ran) {
			verdict.Ran = o.ran()
		}
		verdict.Checked = append(verdict.Checked, o.result.Checked...)
		verdict.Sent = append(verdict.Sent, o.result.Sent...)
	}
	if verdict.Variant.Name == "" {
		verdict.Variant = seasons.Paxos()
	}
	if only := searches[0].Property; only != "" {
		if err := checkCameTo(only, verdict.Checked); err != nil {
			return err
		}
		verdict.Checked = []string{only}
	}
	_, err := fmt.Fprintf(w, "no search runs the failure detector, the leader election, or the catch-up on "+
		"ordered links:\n  %s sim does\n%v", searches[0].Program.Name, verdict)
	return err
}

// checkCameTo fails if searches for a single property have never checked it.
func checkCameTo(only string, checked []string) error {
	switch {
	case only == sim.Termination:
		return errors.New("a search checks no progress, because it may lose any message for ever, " +
			"so it has checked nothing of TO1 but its clause on expiry: expected another property; " +
			"the command sim checks TO1")
	case only == explore.NoPanic || slices.Contains(checked, only): // Each step checks the first.
		return nil
	}
	return fmt.Errorf("this search never came to a check of %s, so it has checked nothing: expected "+
		"another --part or wider bounds; without --property, the verdict lists what is checked", only)
}

// untilStable reports whether a search ends where messages are stable, before consensus gives them positions.
func (o *Options) untilStable() bool {
	v, _ := o.variant()
	return v.Preordered && o.Part == setting.Broadcast && slices.Equal(o.Rounds, []int{0})
}

func (o *Options) ran() []scope.Part {
	if o.untilStable() {
		return []scope.Part{scope.Broadcast}
	}
	return map[setting.Part][]scope.Part{
		setting.Register:  scope.UpTo(scope.Registers),
		setting.Consensus: scope.UpTo(scope.Consensus),
		setting.Broadcast: scope.UpTo(scope.Broadcast),
		setting.Machine:   append(scope.UpTo(scope.Broadcast), "replica"),
		setting.CASPaxos:  {scope.CASPaxos},
	}[o.Part]
}
