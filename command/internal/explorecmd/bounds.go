package explorecmd

import (
	"fmt"
	"slices"
	"strings"

	"paxon/explore"
	"paxon/explore/setting"
)

// extent collects the words for what a search has, and for what it lacks.
type extent struct{ has, lacks []string }

// bound adds a bound, what it leaves out, and the flags that go further.
func (e *extent) bound(words, omitted, flags string, args ...any) {
	e.has = append(e.has, words)
	e.lacks = append(e.lacks, omitted+" ("+fmt.Sprintf(flags, args...)+")")
}

// bounds has a line with what the model of a search allows, and one with what that leaves out. An omission
// names the flags that go further, if this search takes any.
func (o *Options) bounds() string {
	e := extent{has: []string{count(o.config.Model.Processes, "process", "processes")}}
	switch {
	case o.Liar > 0:
		e.bound("1 liar, views "+setting.Numbers(o.Views), "more views", "--views")
	case o.Part == setting.CASPaxos:
		e.bound(fmt.Sprintf("the requests %q, %s", o.Changes, count(o.Waits, "retry", "retries")),
			"more requests and retries", "--changes, --waits %d", o.Waits+1)
	case o.Part == setting.Machine:
		e.bound("the scene "+o.Scene+" with a "+o.Machine+" machine", "other scenes", "--scene, --machine")
	case o.Part == setting.Broadcast:
		o.boundBroadcasts(&e)
	default:
		o.boundProposers(&e)
	}
	if len(o.Rounds) > 0 {
		instances := count(o.Instances, "instance", "instances")
		e.bound(instances, "more instances", "--instances %d", o.Instances+1)
	}
	o.boundFaults(&e)
	o.boundTimers(&e)
	e.lacks = append(e.lacks, o.assumed(o.config.Reductions)...)
	if o.result.Cut != "" {
		e.lacks = append(e.lacks, "the states beyond the cut (--max-states, --max-depth, --max-memory)")
	}
	return fmt.Sprintf("  bounds: %s\n  left out: %s\n", strings.Join(e.has, ", "), wrap(e.lacks))
}

func (o *Options) boundBroadcasts(e *extent) {
	e.bound(count(sum(o.Broadcasts), "message", "messages")+", "+
		count(sum(o.Elections), "election", "elections"), "more of these", "--broadcasts, --elections")
	if n := sum(o.Beats); n > 0 {
		e.has = append(e.has, count(n, "heartbeat", "heartbeats"))
	}
	if n := sum(o.Reads); n > 0 {
		e.has = append(e.has, count(n, "read", "reads"))
	}
	if o.Edit != "" {
		e.has = append(e.has, fmt.Sprintf("the edit %q", o.Edit))
	}
	e.bound(count(o.Rounds[0], "round", "rounds"), "more rounds", "--rounds %d", o.Rounds[0]+1)
}

func (o *Options) boundProposers(e *extent) {
	proposing, most := o.proposing(), slices.Max(o.Rounds)
	proposers, rounds := count(len(proposing), "proposer", "proposers"), count(most, "round", "rounds")
	if !strings.Contains(o.Text.Rounds, ",") {
		e.bound(proposers, "more proposers", "--proposers")
		e.bound(rounds, "more rounds", "--rounds %d", most+1)
		return
	}
	if len(slices.Compact(slices.Clone(proposing))) > 1 {
		rounds = "rounds " + setting.Numbers(proposing)
	}
	e.bound(proposers+", "+rounds, "more of these", "--rounds")
}

// faults is how many crashes and restarts a run can have, and how many different processes can crash.
type faults struct{ crashes, restarts, crashing int }

func (o *Options) faults() faults {
	m := o.config.Model
	if o.Liar > 0 { // A correct process restarts at once.
		return faults{m.Crashes, m.Crashes, m.Processes - 1}
	}
	f := faults{crashing: m.Processes}
	if m.Fragile != nil {
		f.crashing = len(m.Fragile)
	}
	if m.Crashing >= 0 {
		f.crashing = min(f.crashing, m.Crashing)
	}
	if f.crashing > 0 {
		f.crashes = min(m.Crashes, f.crashing+m.Recoveries)
		f.restarts = min(m.Recoveries, f.crashes)
	}
	return f
}

func (o *Options) boundFaults(e *extent) {
	f := o.faults()
	words := count(f.crashes, "crash", "crashes")
	if f.crashes > f.crashing {
		words += " of " + count(f.crashing, "process", "processes")
	}
	words += ", " + count(f.restarts, "restart", "restarts")
	v, is := o.variant()
	recovers := v.Recovers || !is
	switch {
	case o.Handed > 0:
		e.bound(words, "crashes", "none with --handed")
	case f.crashing == 0 || !recovers && f.crashes == f.crashing:
		e.bound(words, "more crashes", "this search of %s allows none", o.Variant)
	case !recovers:
		e.bound(words, "more crashes", "--crashes %d", f.crashes+1)
	default:
		e.bound(words, "more crashes", "--crashes %d --recoveries %d", f.crashes+1, f.restarts+1)
	}
}

func (o *Options) boundTimers(e *extent) {
	switch m := o.config.Model; {
	case o.Part == setting.Machine: // Its scene lets the time pass.
	case m.Fires > 0:
		e.has = append(e.has, count(m.Fires, "timer", "timers"))
	case m.Timers:
		e.has = append(e.has, "timers at any time")
	case o.Liar > 0 || o.Part == setting.CASPaxos: // Views and retries stand for their timers.
		e.has = append(e.has, "no timer")
	default:
		e.bound("no timer", "timers", "--timers")
	}
}

// assumed is what a search leaves out within its bounds. docs/verification.md has the whole list.
func (o *Options) assumed(r explore.Reductions) (lacks []string) {
	if o.Liar > 0 { // Its reductions have no flags.
		return []string{"messages that arrive singly or during an fsync", "Settle and Forget"}
	}
	if r.Storage {
		lacks = append(lacks, "answers during an fsync (--without storage)")
	}
	if r.Self {
		lacks = append(lacks, "inputs that overtake a message to itself (--without self)")
	}
	lacks = append(lacks, "several inputs in one Turn")
	switch o.Part {
	case setting.Register, setting.Consensus:
		lacks = append(lacks, "Settle and Forget")
	case setting.Broadcast:
		lacks = append(lacks, "most calls of Forget")
	case setting.CASPaxos, setting.Machine: // Their requests and scenes say what they forget.
	}
	return lacks
}

// wrap joins phrases by commas, on indented lines that fit a terminal.
func wrap(phrases []string) string {
	const width = 86
	lines := phrases[:1]
	for _, p := range phrases[1:] {
		if last := &lines[len(lines)-1]; len(*last)+len(p) < width {
			*last += ", " + p
		} else {
			lines = append(lines, p)
		}
	}
	return strings.Join(lines, ",\n    ")
}

// count is a number with its noun, such as "no crash" or "2 crashes".
func count(n int, one, many string) string {
	switch n {
	case 0:
		return "no " + one
	case 1:
		return "1 " + one
	}
	return fmt.Sprint(n, " ", many)
}

func sum(numbers []int) (all int) {
	for _, n := range numbers {
		all += n
	}
	return all
}
