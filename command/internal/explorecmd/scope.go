package explorecmd

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"paxon/command/internal/cli"
	"paxon/explore"
	"paxon/explore/setting"
	"paxon/internal/scope"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/replay"
)

// variant is the composition that is searched. Broken versions of CASPaxos and of replicas are none.
func (o *Options) variant() (v seasons.Variant, is bool) {
	v, err := replay.In(o.Program.Catalog).Variant(o.Variant)
	return v, err == nil
}

// searches lists what a command line asks for. Without --part it depends on what the variant has changed:
// searches of consensus, one of the broadcast, or both. Bounds on the command line are for the first alone.
func (o *Options) searches() ([]*Options, error) {
	v, is := o.variant()
	if !is || o.given("part") || o.Table || v.Liars != nil || v.Rows {
		return []*Options{o}, nil
	}
	changed := scope.Changed(v)
	below := len(changed) == 0 || changed[0] == scope.Registers || changed[0] == scope.Consensus
	var parts []setting.Part
	if scope.Uses(v, scope.Consensus) && (below || o.givenAny("rounds", "proposers", "as-printed")) {
		parts = append(parts, setting.Consensus)
	}
	bounded := o.givenAny("rounds", "proposers", "as-printed", "instances", "crashes", "recoveries", "timers",
		"suspicions")
	if slices.Contains(changed, scope.Broadcast) && (len(parts) == 0 || !bounded) {
		parts = append(parts, setting.Broadcast)
	}
	if len(parts) == 0 {
		return nil, cli.Usagef("--variant %s changes only %s, and a search has its own links and leader: "+
			"expected %s sim --variant %s, or --part to search the rest",
			v.Name, scope.List(changed), o.Program.Name, v.Name)
	}
	var all []*Options
	for _, part := range parts {
		one := *o
		if one.Text.Part = string(part); part == setting.Broadcast && !bounded && !o.givenAny("broadcasts",
			"elections", "edit", "reads", "handed") && o.Processes > 1 {
			one.contend(v)
		}
		if all = append(all, &one); part == setting.Consensus && !bounded {
			all = append(all, one.withCrash())
		}
	}
	return all, nil
}

// withCrash is the same search with a crash and a restart. A complete one has 100 times the states, so it
// ends early. It finds the violations that take few steps.
func (o *Options) withCrash() *Options {
	const states = 50_000
	with := *o
	with.Crashes, with.Recoveries, with.crashes = 1, 1, true
	with.States = min(cmp.Or(o.States, states), states)
	return &with
}

// contend gives a search of the broadcast two messages to order, and two leaders. Few such searches are
// complete.
func (o *Options) contend(v seasons.Variant) {
	const states = 500_000
	electors := 2
	for electors < o.Processes && !v.Roles.Proposes(process.ID(electors)) {
		electors++
	}
	o.Text.Broadcasts, o.Instances, o.contends = "1,1", 2, true
	o.Text.Elections = setting.Numbers(slices.Repeat([]int{1}, electors))
	if !o.given("max-states") {
		o.States = states
	}
}

// chosen is the flags of a search whose part the command line has left open.
func (o *Options) chosen() string {
	text := "--part " + string(o.Part)
	if o.crashes {
		text += fmt.Sprintf(" --crashes 1 --recoveries 1 --max-states %d", o.States)
	}
	if o.Part == setting.Broadcast {
		text += fmt.Sprintf(" --broadcasts %s --elections %s --instances %d",
			setting.Numbers(o.Broadcasts), setting.Numbers(o.Elections), o.Instances)
	}
	return text
}

func (o *Options) givenAny(flags ...string) bool { return slices.ContainsFunc(flags, o.given) }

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
		also := []string{explore.NoPanic} // These have no check of their own.
		if slices.Contains(verdict.Ran, scope.Broadcast) {
			also = append(also, sim.Termination)
		}
		if len(verdict.Checked) == 0 && !slices.Contains(also, only) {
			return fmt.Errorf("this search never came to a check of %s, so it has checked nothing: expected "+
				"another --part or wider bounds; without --property, the verdict lists what is checked", only)
		}
		verdict.Checked = []string{only}
	}
	_, err := fmt.Fprintf(w, "no search runs the failure detector, the leader election, or the catch-up on "+
		"ordered links:\n  %s sim does\n%v", searches[0].Program.Name, verdict)
	return err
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
