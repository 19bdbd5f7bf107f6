package handover

import (
	"slices"
	"time"

	"paxon/kv"
)

// Clocks compares the clock of this process with those that its connected peers have told in their greetings.
// Each transfer renews one. A single clock counts only in a store of one process.
func Clocks(peers Peers) kv.Clocks {
	links, _ := peers.PeerLinks()
	now, alone := time.Now(), true
	earliest, latest := []time.Time{now.Round(0)}, []time.Time{now.Round(0)}
	for _, l := range links {
		alone = alone && l.Left
		if l.Connected && !l.Clock.IsZero() {
			// The monotonic clock misses a suspension, and the wall clock may have jumped.
			monotonic, wall := now.Sub(l.Greeted), now.Sub(l.Greeted.Round(0))
			earliest = append(earliest, l.Clock.Add(min(monotonic, wall)))
			latest = append(latest, l.Clock.Add(max(monotonic, wall)))
		}
	}
	n := len(latest)
	if n == 1 && !alone {
		return kv.Clocks{}
	}
	slices.SortFunc(earliest, time.Time.Compare)
	slices.SortFunc(latest, time.Time.Compare)
	return kv.Clocks{Count: n, Earliest: earliest[(n-1)/2], Latest: latest[n/2]}
}
