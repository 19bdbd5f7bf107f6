package tob

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/tob/internal/lag"
)

// This file connects the leader's proposals with lag.Throttle, which has the rules.

// throttles reports whether this variant and its host have a throttle. There is none where followers pass
// WRITEs on. Such a season routes around a follower by its lag, and rests would hide that lag.
func (t *TOB) throttles() bool { return t.Pacing != nil && t.Upstream == nil }

// helps reports whether this process leads, and would rest for a voter if that needed it.
func (t *TOB) helps(p process.ID) bool {
	o := t.peers[p]
	return t.leader == t.self && o != nil && o.lag.Rest() != lag.Unhelped && t.hears(p)
}

// RestsFor returns the voters for which this leader holds its proposals back, so that they catch up. A voter
// is among them from the first rest until it has caught up, or the leader gives up on it.
func (t *TOB) RestsFor() (voters []process.ID) {
	for _, p := range t.Configurations.view.Value.latest.Members {
		if t.helps(p) && t.peers[p].lag.HasHadRests() {
			voters = append(voters, p)
		}
	}
	return voters
}

// followCatchUp follows a regular heartbeat that has come through a pipe.
func (t *TOB) followCatchUp(o *peer, h lag.Heartbeat) {
	if !t.throttles() {
		return
	}
	h.Durable, h.GoalDurable = o.durable, t.checkpoint.durable
	h.Pulled = h.Fed && o.feed.pulled()
	h.Now = t.Pacing.Now()
	t.throttle.Heard(&o.lag, h)
	t.switchThrottle()
}

// switchThrottle gives the throttle the longest rest that a voter needs.
func (t *TOB) switchThrottle() {
	rest := lag.Unhelped
	for _, p := range t.Configurations.view.Value.latest.Members {
		if t.helps(p) {
			rest = max(rest, t.peers[p].lag.Rest())
		}
	}
	t.throttle.Switch(rest, t.Pacing.Now())
}

// countRest brings the account up to date. It ends each turn.
func (t *TOB) countRest() {
	if t.throttle.On() {
		t.throttle.Count(len(t.open) > 0 || t.travelling() > 0, t.Pacing.Now())
	}
}

// updateThrottle precedes each batch, because the last heartbeat of a voter may have come. If a rest begins,
// a turn follows at its end.
func (t *TOB) updateThrottle() {
	if !t.throttle.On() {
		return
	}
	t.switchThrottle()
	t.countRest()
	if rest := t.throttle.BeginRest(); rest > 0 {
		t.Pacing.After(rest, t.throttle.Wake)
	}
}

// throttled reports whether the next batch must wait: for a rest, or because a whole burst is in flight.
func (t *TOB) throttled() bool {
	if !t.throttle.On() {
		return false
	}
	begun := t.travelling()
	for _, l := range slices.Sorted(maps.Keys(t.open)) {
		begun += int64(len(t.open[l].batch))
	}
	return !t.throttle.Admits(begun)
}

// travelling is the bytes of decisions that are still on their way to each follower that keeps up. It is 0
// unless decisions carry the values. They are then what fills the link, and no proposal stays open meanwhile.
func (t *TOB) travelling() (bytes int64) {
	if !t.SendValues {
		return 0
	}
	var furthest register.Instance
	for _, p := range t.Configurations.view.Value.latest.Members {
		o := t.peer(p)
		if p != t.self && t.hears(p) && o.lag.KeepsUp() {
			furthest = max(furthest, o.next)
		}
	}
	if furthest == 0 {
		return 0
	}
	return t.throttle.BytesSince(furthest)
}
