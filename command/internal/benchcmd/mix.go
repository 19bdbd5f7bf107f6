package benchcmd

import (
	"slices"
	"strconv"
	"strings"

	"paxon/bench"
	"paxon/command/internal/cli"
)

// MixOptions are the flags of paxon bench that give a load keys and reads. Each has shares in percent.
type MixOptions struct{ Conflicts, Locality, Reads []string }

// moveSlices is how many slices the timeline of a load that moves has by default.
const moveSlices = 60

// planMixes makes a Mix of each combination of the shares.
func (o *Options) planMixes() error {
	moves := slices.ContainsFunc(o.At, func(at string) bool { return strings.Contains(at, "/") })
	if moves && !o.given("timeline") && !o.Quick {
		o.Bench.Timeline = o.Bench.Duration / moveSlices
	}
	numbered := slices.ContainsFunc([]string{"keys", "distribution", "locality"}, o.given)
	if !numbered && !o.given("conflicts") && !o.given("reads") {
		return nil
	}
	base := bench.Mix{Keyed: true, Homed: o.given("locality")}
	if numbered {
		base.Keys, base.Distribution = o.Keys, strings.ToLower(strings.TrimSpace(o.Distribution))
		if o.Keys < 1 {
			return cli.Usagef("--keys %d: expected 1 or more", o.Keys)
		}
	}
	mixes := []bench.Mix{base}
	for _, list := range []struct {
		flag   string
		shares []string
		set    func(*bench.Mix, float64)
	}{
		{"conflicts", o.Conflicts, func(m *bench.Mix, share float64) { m.Conflicts = share }},
		{"locality", o.Locality, func(m *bench.Mix, share float64) { m.Locality = share }},
		{"reads", o.Reads, func(m *bench.Mix, share float64) { m.Reads = share }},
	} {
		if !o.given(list.flag) {
			continue
		}
		var more []bench.Mix
		for _, m := range mixes {
			for _, text := range list.shares {
				share, err := strconv.ParseFloat(strings.TrimSpace(strings.TrimSuffix(text, "%")), 64)
				if err != nil {
					return cli.Usagef("--%s %q: expected 0 to 100 percent", list.flag, text)
				}
				list.set(&m, share)
				if slices.Contains(more, m) {
					return cli.Usagef("--%s %s: expected each share once", list.flag,
						strings.Join(list.shares, ","))
				}
				more = append(more, m)
			}
		}
		mixes = more
		if len(mixes) == 0 {
			return cli.Usagef("--%s: none given, expected 0 to 100 percent", list.flag)
		}
	}
	o.Dimensions.Mixes = mixes
	return nil
}
