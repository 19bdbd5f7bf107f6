//go:build long

package hash_test

import (
	"strings"
	"testing"

	"paxon/seasons/internal/seasontest"
	"paxon/seasons/internal/traffictest"
	"paxon/sim"
)

func TestSuites(t *testing.T) { seasontest.Conforms(t, "fall+hash", 4) }

func TestRandomRunsReadHashes(t *testing.T) {
	for name, n := range map[string]int{
		"hash": 3, "fall+hash+roles=pal.pal.a.a": 4, "hash+multi+quorums=n-1:2+spring+told": 5,
	} {
		traffictest.Runs(t, name, n, func() func(sim.TraceEvent) bool {
			return func(e sim.TraceEvent) bool {
				return e.Event == "send" && strings.HasPrefix(e.Text, "ackREAD") &&
					strings.Contains(e.Text, "sha256:")
			}
		})
	}
}
