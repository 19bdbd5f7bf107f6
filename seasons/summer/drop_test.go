//go:build long

package summer_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/summer"
	"paxon/sim"
	"paxon/tob"
)

// unfenced is the naive Dropper: it forgets on behalf of all processes, so blocks go without a trace.
type unfenced struct {
	process.Disks[summer.Block]
	all map[process.ID]process.Disks[summer.Block]
}

func (u unfenced) Drop(below uint64) {
	for _, d := range u.all {
		d.Forget(below)
	}
}

// eager makes all processes drop as much as they can, all the time.
func eager(v seasons.Variant, naive bool) seasons.Variant {
	broadcast, all := v.Broadcast, map[process.ID]process.Disks[summer.Block]{}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		if all[h.Net.Self()] = h.Disks; naive {
			h.Disks = unfenced{h.Disks, all}
		}
		parts.Limits.CheckpointBatches = 1
		t := broadcast(h, parts)
		var drop func()
		drop = func() {
			t.Drop(t.Next())
			h.Clock.After(20*time.Millisecond, drop)
		}
		h.Clock.After(0, drop)
		return t
	}
	return v
}

// A process that is left behind violates progress, and nothing else. Without fences it decides anew.
func TestDroppingIsSafe(t *testing.T) {
	for _, v := range compositions(t) {
		for _, naive := range []bool{false, true} {
			found := map[string]uint64{} // A seed for each violated property.
			for seed := range uint64(40) {
				c := sim.DefaultConfig(eager(v, naive), 3)
				c.Bound = time.Second
				if r := sim.Run(c, seed, nil); r.Violation != nil {
					found[r.Violation.Property] = seed
				}
			}
			require.NotEmpty(t, found, "no process was left behind")
			delete(found, sim.Termination)
			delete(found, sim.Agreement) // Some process has not delivered a message in the end.
			require.Equal(t, naive, len(found) > 0, "%s: %v", v.Name, found)
		}
	}
}
