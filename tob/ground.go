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

// follow takes a regular heartbeat. A lag counts only after a delivery, because it grows during each long
// UPDATE. It may grow by a quarter and an instance for each hop, or by the time of a change of source.
func (g *ground) follow(next, goal register.Instance, hops int) {
	if len(g.goals) < stalledBeats {
		g.goals = append(g.goals, goal)
	}
	g.goals = slices.DeleteFunc(g.goals, func(l register.Instance) bool { return l <= next })
	gap, beats, delivered := int(goal-min(goal, next)), len(g.goals), next > g.had
	g.had, g.loses = next, false
	switch {
	case beats < goalBeats:
		g.gap = 0
	case !delivered:
	case g.gap == 0 || gap <= g.gap:
		g.gap, g.beats = gap, beats
	case gap > g.gap+g.gap/4+hops && beats >= min(g.beats+switchBeats, stalledBeats/2):
		g.gap, g.beats, g.loses = gap, beats, true
	}
}

// Lag reports by how many heartbeats another process lags, up to 512. The process loses ground if its last
// heartbeat has shown deliveries, and a lag that has grown. Without a pipe, both results are zero.
func (t *TOB) Lag(p process.ID) (beats int, losesGround bool) {
	if o := t.peers[p]; o != nil {
		return len(o.ground.goals), o.ground.loses
	}
	return 0, false
}
