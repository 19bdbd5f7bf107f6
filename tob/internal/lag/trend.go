package lag

import (
	"slices"

	"paxon/register"
)

// trend follows the lag of another process behind this one. A lag must grow both in instances and in time.
// Instances alone vary with the size of batches. Time alone grows during each catch-up.
type trend struct {
	// goals has nextBatch of this process at each heartbeat of the other one, until that has reached it.
	goals      []register.Instance
	had        register.Instance // The nextBatch of its last heartbeat.
	gap, beats int               // The least lag since it trails or has last grown, or 0.
	grows      bool
}

// longLag is the lag in heartbeats from which a lag need only grow in instances. The list of goals ends at
// mostBeats, so a lag near that bound can show no growth in time. The half is a choice, which no test
// holds. TestALagBeyondTheCountStillGrows only shows that some such limit is needed.
const longLag = mostBeats / 2

// lagVaries is the part of itself by which a lag may vary: a quarter. That is a choice, which
// TestOnlyALagInInstancesAndInTimeGrows holds only loosely: it fails if the lag may triple.
const lagVaries = 4

// lag is in heartbeats.
func (t *trend) lag() int { return len(t.goals) }

// follow takes a regular heartbeat, which tells next. The goal is nextBatch of this process. A WRITE passes
// at most so many hops on its way to the other process.
func (t *trend) follow(next, goal register.Instance, hops int) {
	if len(t.goals) < mostBeats {
		t.goals = append(t.goals, goal)
	}
	reached := func(l register.Instance) bool { return l <= next }
	t.goals = slices.DeleteFunc(t.goals, reached)

	beats := t.lag()                   // The lag in time.
	gap := int(goal - min(goal, next)) // The lag in instances.
	delivered := next > t.had
	t.had = next
	t.grows = false
	switch {
	case beats < goalBeats: // The other process does not trail.
		t.gap = 0
	case !delivered:
		// A lag counts only after a delivery, because it grows during each long UPDATE.
	case t.gap == 0 || gap <= t.gap: // This is the first lag, or the least one.
		t.gap, t.beats = gap, beats
	case t.hasGrown(gap, beats, hops):
		t.gap, t.beats = gap, beats
		t.grows = true
	}
}

// hasGrown reports whether a lag exceeds the least one by more than it may vary, in instances and in time.
func (t *trend) hasGrown(gap, beats, hops int) bool {
	toleratedGap := t.gap + t.gap/lagVaries + hops // An instance may be in flight on each hop.
	// A change of source delays the other process by up to switchBeats.
	grownBeats := min(t.beats+switchBeats, longLag)
	return gap > toleratedGap && beats >= grownBeats
}
