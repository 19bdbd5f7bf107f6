package benchcmd

import (
	"io"
	"slices"

	"paxon/bench/figures"
	"paxon/bench/tables"
	"paxon/command/internal/cli"
)

// warn names the flags that have no effect, or less than it may seem. They are no error, because released
// versions accept them.
func (o *Options) warn(notes io.Writer) {
	chosen, _ := tables.ByName(o.Table) // A wrong name is refused later.
	table := func(names ...string) bool {
		return o.given("table") && slices.ContainsFunc(chosen, func(t string) bool {
			return slices.Contains(names, t)
		})
	}
	figure, points := o.given("figure"), !o.given("figure") && !o.given("table")
	for _, rule := range []struct {
		flags []string
		idle  bool
		why   string
	}{
		{[]string{"etcd"}, !figure && !table("wan", "isolation", "kv"), "without --table wan, isolation or kv"},
		{[]string{"clients", "keys"}, !figure && !table("kv", "engines"), "without --table kv or engines"},
		{[]string{"scale"}, !figure && !table("wan"), "without --figure or --table wan"},
		{[]string{"seeds"}, points || figure && o.Scale == string(figures.Machine), "without a simulated --figure"},
		{
			[]string{"dir", "duration", "warm-up", "repeat"},
			figure && o.Scale == string(figures.Paper), "with --scale paper, which is simulated",
		},
		{[]string{"arrivals"}, points && len(o.Rates) == 0 && !o.Curve, "without --rate or --curve"},
		{[]string{"peers-program"}, points && len(o.Peer) == 0, "without --peer"},
		{
			[]string{"window", "consecutive", "batch"},
			points && len(o.Peer) > 0, "on the systems of --peer, so it limits Paxon alone",
		},
	} {
		for _, flag := range rule.flags {
			if rule.idle && o.given(flag) {
				cli.Say(notes, "%s: warning: --%s has no effect %s\n", o.Program.Name, flag, rule.why)
			}
		}
	}
}
