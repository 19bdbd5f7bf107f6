package compositions_test

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/internal/harness/compositions"
	"paxon/leader"
	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// The law of parts: rebuilt is the same, wrapped is the same, and named is running.

type (
	host       = seasons.Host
	requests   = retransmit.Net[register.Message]
	heartbeats = process.Net[omega.Heartbeat]
)

// part is a row of the law.
type part struct {
	name string
	// rebuild sets Paxon's own part, from its public constructor. Wrap embeds the variant's, and tells.
	rebuild func(v *seasons.Variant)
	wrap    func(v *seasons.Variant, built func())
	// replacers are the seasons that bring their own part, and idlers those that decide without one.
	replacers, idlers string
	// decides marks the documented exception. An unknown constructor may decide without a write quorum. So
	// quorum reads go through the log, unless its season says seasons.KeepSurveys.
	decides bool
}

func parts() []part {
	return []part{{
		name: "registers", replacers: "summer grant byzantine", idlers: "raft table", decides: true,
		rebuild: func(v *seasons.Variant) {
			v.Registers = func(h host, net requests, c register.Config) register.Array {
				if h.Store == nil {
					return register.NewCrashStop(net, c)
				}
				return register.New(net, seasons.CopiesOf[register.Copy](h), c)
			}
		},
		wrap: func(v *seasons.Variant, built func()) {
			inner := v.Registers
			v.Registers = func(h host, net requests, c register.Config) register.Array {
				built()
				return struct{ register.Array }{inner(h, net, c)}
			}
		},
	}, {
		name: "consensus", replacers: "table", idlers: "raft", decides: true,
		rebuild: func(v *seasons.Variant) {
			v.Consensus = func(_ host, r register.Array, _ register.Config) consensus.Array {
				return consensus.New(r)
			}
		},
		wrap: func(v *seasons.Variant, built func()) {
			inner := v.Consensus
			v.Consensus = func(h host, r register.Array, c register.Config) consensus.Array {
				built()
				return struct{ consensus.Array }{inner(h, r, c)}
			}
		},
	}, {
		name: "election", replacers: "spring",
		rebuild: func(v *seasons.Variant) {
			v.Leader = func(_ host, o omega.Part) leader.Leader { return leader.New(o) }
		},
		wrap: func(v *seasons.Variant, built func()) {
			type election = leader.Leader
			inner := v.Leader
			v.Leader = func(h host, o omega.Part) leader.Leader {
				built()
				return struct{ election }{inner(h, o)}
			}
		},
	}, detectorRow(), linksRow()}
}

func detectorRow() part {
	return part{
		name: "omega", replacers: "byzantine",
		rebuild: func(v *seasons.Variant) {
			v.Omega = func(h host, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
				if c.Failover == omega.ByTimeout {
					return omega.New(net, h.Clock, h.Incarnation, c, hooks)
				}
				return failover.New(net, h.Clock, h.Incarnation, c, hooks)
			}
		},
		wrap: func(v *seasons.Variant, built func()) {
			inner := v.Omega
			v.Omega = func(h host, net heartbeats, c omega.Config, hooks omega.Hooks) omega.Part {
				built()
				return struct{ omega.Part }{inner(h, net, c, hooks)}
			}
		},
	}
}

func linksRow() part {
	return part{
		name: "retransmission",
		rebuild: func(v *seasons.Variant) {
			v.Retransmit = func(h host, c retransmit.Config) retransmit.Module {
				return retransmit.New(h.Net, h.Clock, h.Incarnation, c)
			}
		},
		wrap: func(v *seasons.Variant, built func()) {
			inner := v.Retransmit
			v.Retransmit = func(h host, c retransmit.Config) retransmit.Module {
				built()
				return struct{ retransmit.Module }{inner(h, c)}
			}
		},
	}
}

// place is where a season stands among the built-in ones.
type place struct {
	name     string
	layer    int
	rebuilds bool
}

func places() []place {
	return []place{{"rebuilt", -1, true}, {"audit", 0, false}, {"zaudit", 0, false}}
}

// beside composes a season for some parts with a variant of the catalog.
func (at place) beside(t *testing.T, name string, built func(part string), some ...part) seasons.Variant {
	t.Helper()
	c, err := catalog.New(seasons.Season{
		Name: at.name, Layer: at.layer, Assumes: "nothing", Editable: true,
		Apply: func(v seasons.Variant) seasons.Variant {
			for _, p := range some {
				if at.rebuilds {
					p.rebuild(&v)
				}
				p.wrap(&v, func() { built(p.name) })
			}
			return v
		},
	})
	require.NoError(t, err)
	v, err := c.ByName(at.name + "+" + name)
	require.NoError(t, err)
	return v
}

// dropper is the season of a variant by which a part would not run in this place, if any.
func (at place) dropper(p part, name string) string {
	for form := range strings.SplitSeq(name, "+") {
		season, _, _ := strings.Cut(form, "=")
		below := at.layer < 0 || at.layer == 0 && at.name < season
		if slices.Contains(strings.Fields(p.idlers), season) ||
			below && slices.Contains(strings.Fields(p.replacers), season) {
			return season
		}
	}
	return ""
}

func TestTheLawOfParts(t *testing.T) { holdToTheLaw(t, places(), 4, 3) }

// holdToTheLaw tries the parts beside each season. All parts that a mix accepts share its runs.
func holdToTheLaw(t *testing.T, places []place, shorter int, seeds ...uint64) {
	t.Helper()
	more := []string{"fall+spring", "cheap+fall+spring", "multi+thrifty", "quorums=n-1:2+spring"}
	for _, name := range append(compositions.Forms(), more...) {
		if name == "byzantine=leaderless" {
			name += "+fall"
		}
		t.Run(name, func(t *testing.T) {
			plain, err := catalog.ByName(name)
			require.NoError(t, err)
			n := compositions.Sizes(plain, 3, 7)[0]
			want := traces(t, plain, n, shorter, seeds)
			for _, at := range places {
				accepted := slices.DeleteFunc(parts(), func(p part) bool {
					v, dropper := at.beside(t, name, func(string) {}, p), at.dropper(p, name)
					if dropper == "" {
						assert.NoError(t, v.Check(n), p.name)
						assert.Equal(t, plain.Surveyable() && !p.decides, v.Surveyable(), p.name)
					} else {
						assert.Regexp(t, dropper+" .* the part of "+at.name+" never runs: expected ",
							v.Check(n), p.name)
					}
					return dropper != ""
				})
				ran := map[string]bool{}
				v := at.beside(t, name, func(part string) { ran[part] = true }, accepted...)
				clear(ran)
				assert.Equal(t, want, traces(t, v, n, shorter, seeds), "the runs of %s", v.Name)
				assert.Len(t, ran, len(accepted), v.Name)
			}
		})
	}
}

func traces(t *testing.T, v seasons.Variant, processes, shorter int, seeds []uint64) (sums []string) {
	t.Helper()
	v.Name = "any"
	for _, seed := range seeds {
		c, sum := sim.UsualConfig(v, processes), sha256.New()
		c.Broadcasts /= shorter
		assert.Nil(t, sim.Run(c, seed, sim.NewTrace(sum)).Violation, "seed %d", seed)
		sums = append(sums, fmt.Sprintf("seed %d: %.6x", seed, sum.Sum(nil)))
	}
	return sums
}

func TestNoBuiltInSeasonDropsAnother(t *testing.T) {
	forms := compositions.Forms()
	for i, one := range forms {
		for _, other := range forms[i+1:] {
			if v, err := catalog.ByName(one + "+" + other); err == nil {
				assert.NoError(t, v.Dropped())
			}
		}
	}
}
