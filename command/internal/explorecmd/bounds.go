package explorecmd

import (
	"fmt"
	"slices"
	"strings"

	"paxon/explore"
	"paxon/explore/setting"
)

// bounds has a line with the bounds of a search, and one with what they leave out. An omission names the
// flags that go further, if there are any.
func (o *Options) bounds(c explore.Config) string {
	m := c.Model
	has, lacks := []string{count(m.Processes, "process", "processes")}, []string(nil)
	bound := func(words, omitted, flags string, args ...any) {
		has, lacks = append(has, words), append(lacks, omitted+" ("+fmt.Sprintf(flags, args...)+")")
	}
	switch {
	case o.Liar > 0:
		bound("1 liar, views "+setting.Numbers(o.Views), "more views", "--views")
	case o.Part == setting.CASPaxos:
		bound(fmt.Sprintf("the requests %q, %s", o.Changes, count(o.Waits, "retry", "retries")),
			"more requests and retries", "--changes, --waits %d", o.Waits+1)
	case o.Part == setting.Machine:
		bound("the scene "+o.Scene+" with a "+o.Machine+" machine", "other scenes", "--scene, --machine")
	case o.Part == setting.Broadcast:
		bound(count(sum(o.Broadcasts), "message", "messages")+", "+
			count(sum(o.Elections), "election", "elections"), "more of these", "--broadcasts, --elections")
	default:
		bound(count(len(o.Rounds), "proposer", "proposers"), "more proposers", "--proposers")
	}
	if o.Part != setting.Machine && len(o.Rounds) > 0 {
		rounds := slices.Max(o.Rounds)
		bound(count(rounds, "round", "rounds"), "more rounds", "--rounds %d", rounds+1)
		bound(count(o.Instances, "instance", "instances"), "more instances", "--instances %d", o.Instances+1)
	}
	bound(count(m.Crashes, "crash", "crashes")+", "+count(m.Recoveries, "restart", "restarts"),
		"more crashes", "--crashes %d --recoveries %d", m.Crashes+1, m.Recoveries+1)
	switch {
	case !m.Timers:
		bound("no timer", "timers", "--timers")
	case m.Fires > 0:
		has = append(has, count(m.Fires, "timer", "timers"))
	default:
		has = append(has, "timers at any time")
	}
	lacks = append(lacks, o.assumed(c.Reductions)...)
	if o.result.Cut != "" {
		lacks = append(lacks, "the states beyond the cut (--max-states, --max-depth, --max-memory)")
	}
	return fmt.Sprintf("  bounds: %s\n  left out: %s\n", strings.Join(has, ", "), wrap(lacks))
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
