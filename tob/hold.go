package tob

import "paxon/process"

// The leader keeps the link to a restarted voter empty until that pulls. Otherwise the voter's return would
// begin with a whole window of WRITEs. The heartbeats that make it pull would wait behind those, and so would
// its feed, on a young TCP connection that gets little of a full link.
//
// So the leader begins a feed without UPDATEs, which only holds the WRITEs back (feed.go). The voter's PULL
// replaces that feed. If the voter catches up elsewhere, its next heartbeat ends the feed.
//
// The leader does the same for a voter that falls silent in the middle of its catch-up. Its disk hangs, and
// WRITEs or a feed would only take the link from the clients. Mere silence is no such reason. A voter that is
// cut off for a moment loses nothing if its WRITEs wait in the link. And a new member sends no heartbeat
// before it has caught up.

// holdForSilent follows each heartbeat.
func (t *TOB) holdForSilent() {
	for _, p := range t.Configurations.view.Value.latest.Members {
		if o := t.peers[p]; o != nil && o.feed == nil && t.hasFallenSilent(p) {
			t.awaitPull(p)
		}
	}
}

// hasFallenSilent reports whether a process was still catching up when this leader last heard it.
func (t *TOB) hasFallenSilent(p process.ID) bool {
	return t.peer(p).lag.CatchesUp() && t.mustPull(p) && !t.hears(p)
}

// mustPull reports whether a process lacks more than an UPDATE, and would get a feed from this one.
func (t *TOB) mustPull(p process.ID) bool {
	isFeeder := t.leader == t.self && t.Upstream == nil && t.pipe(p) != nil
	takesFeed := t.takesFeed == nil || t.takesFeed(p)
	lacks := t.throttle.BytesSince(t.peer(p).next)
	return isFeeder && takesFeed && lacks > int64(t.Limits.Update)
}

// awaitPull gives a process a feed that only holds WRITEs back.
func (t *TOB) awaitPull(p process.ID) {
	f := &feed{to: p, pipe: t.pipe(p)}
	f.pipe.Hold(isRequest)
	t.peer(p).feed = f
}

// pulled reports whether a PULL has begun the feed.
func (f *feed) pulled() bool { return f.end != 0 }
