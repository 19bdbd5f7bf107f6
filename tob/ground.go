package tob

import (
	"slices"

	"paxon/process"
	"paxon/register"
)

// ground follows the lag of another process behind this one. A lag must grow both in instances and in time.
// Instances alone vary with the size of batches. Time alone grows during each catch-up.
type ground struct {
	// goals has nextBatch of this process at each heartbeat of the other one, until that has reached it.
	goals      []register.Instance
	had        register.Instance // The nextBatch of its last heartbeat.
	gap, beats int               // The least lag since it trails or last lost ground, or 0.
	loses      bool
}

// longLag is the lag in heartbeats from which a lag need only grow in instances. The list of goals ends at
// stalledBeats, so a lag near that bound can show no growth in time. The half is a choice, which no test
// holds. TestALagBeyondTheCountStillLosesGround only shows that some such limit is needed.
const longLag = stalledBeats / 2

// follow takes a regular heartbeat, which tells next. The goal is nextBatch of this process. A WRITE passes
// at most so many hops on its way to the other process.
func (g *ground) follow(next, goal register.Instance, hops int) {
	if len(g.goals) < stalledBeats {
		g.goals = append(g.goals, goal)
	}
	reached := func(l register.Instance) bool { return l <= next }
	g.goals = slices.DeleteFunc(g.goals, reached)

	beats := len(g.goals)              // The lag in time.
	gap := int(goal - min(goal, next)) // The lag in instances.
	delivered := next > g.had
	g.had = next
	g.loses = false
	switch {
	case beats < goalBeats: // The other process does not trail.
		g.gap = 0
	case !delivered:
		// A lag counts only after a delivery, because it grows during each long UPDATE.
	case g.gap == 0 || gap <= g.gap: // This is the first lag, or the least one.
		g.gap, g.beats = gap, beats
	case g.hasGrown(gap, beats, hops):
		g.gap, g.beats = gap, beats
		g.loses = true
	}
}

// hasGrown reports whether a lag exceeds the least one by more than it may vary, in instances and in time.
func (g *ground) hasGrown(gap, beats, hops int) bool {
	// The lag may vary by a quarter, and by an instance in flight on each hop. The quarter is a choice.
	// TestOnlyAGrowingLagLosesGround holds it only loosely: it fails if the lag may triple.
	toleratedGap := g.gap + g.gap/4 + hops
	// A change of source delays the other process by up to switchBeats.
	grownBeats := min(g.beats+switchBeats, longLag)
	return gap > toleratedGap && beats >= grownBeats
}

// Lag reports by how many heartbeats another process lags, up to 512. The process loses ground if its last
// heartbeat has shown deliveries, and a lag that has grown. Without a pipe, both results are zero.
func (t *TOB) Lag(p process.ID) (beats int, losesGround bool) {
	if o := t.peers[p]; o != nil {
		return len(o.ground.goals), o.ground.loses
	}
	return 0, false
}
