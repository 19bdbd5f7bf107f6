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
	idle := func(is bool, why string, flags ...string) {
		for _, flag := range flags {
			if is && o.given(flag) {
				cli.Say(notes, "%s: warning: --%s has no effect %s\n", o.Program.Name, flag, why)
			}
		}
	}
	idle(!figure && !table("wan", "isolation", "kv"), "without --table wan, isolation or kv", "etcd")
	idle(!figure && !table("kv", "engines"), "without --table kv or engines", "clients")
	idle(!points && !figure && !table("kv", "engines"), "on a table other than kv or engines", "keys")
	idle(!figure && !table("wan"), "without --figure or --table wan", "scale")
	idle(points || figure && o.Scale == string(figures.Machine), "without a simulated --figure", "seeds")
	idle(figure && o.Scale == string(figures.Paper), "with --scale paper, which is simulated",
		"dir", "duration", "warm-up", "repeat")
	idle(points && len(o.Rates) == 0 && !o.Curve, "without --rate or --curve", "arrivals")
	idle(points && len(o.Peer) == 0, "without --peer", "peers-program")
	idle(points && len(o.Peer) > 0,
		"on the systems of --peer, so a Paxon with less than its default gets no ratio to them",
		"window", "consecutive", "batch")
}
