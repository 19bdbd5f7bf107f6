package tob

import "paxon/process"

// The leader keeps the link to an absent voter empty. Otherwise the voter's return would begin with a whole
// window of WRITEs, which it cannot use. The heartbeats that make it pull would wait behind those, and so
// would its feed, on a young TCP connection that gets little of a full link.
//
// So the leader begins a feed without UPDATEs, which only holds the WRITEs back (feed.go). The voter's PULL
// replaces that feed. If the voter catches up elsewhere, its next heartbeat ends the feed.

// holdForAbsent follows each heartbeat.
func (t *TOB) holdForAbsent() {
	if t.leader != t.self {
		return
	}
	for _, p := range t.Configurations.view.Value.latest.Members {
		if t.isAbsent(p) && t.peer(p).feed == nil {
			t.awaitPull(p)
		}
	}
}

// isAbsent reports whether a process must pull, and is not heard.
func (t *TOB) isAbsent(p process.ID) bool { return t.mustPull(p) && !t.hears(p) }

// hasFallenSilent reports whether a process is absent in the middle of its comeback. Its disk hangs, and a
// feed would only take the link from the clients. Other absent processes are fed if they pull, because a new
// member sends no heartbeat before it has caught up.
func (t *TOB) hasFallenSilent(p process.ID) bool {
	return t.peer(p).comeback.Value.moves && t.isAbsent(p)
}

// mustPull reports whether a process lacks more than an UPDATE, and would pull that from this one.
func (t *TOB) mustPull(p process.ID) bool {
	if t.leader != t.self || t.Upstream != nil || t.pipe(p) == nil {
		return false
	}
	keepsHistory := (t.keeper == nil || t.keeper(p)) && !t.assists(p)
	lacks := t.throttle.Value.odometer.since(t.peer(p).next)
	return keepsHistory && lacks > int64(t.Limits.Update)
}

// awaitPull gives a process a feed that only holds WRITEs back.
func (t *TOB) awaitPull(p process.ID) {
	f := &feed{to: p, pipe: t.pipe(p)}
	f.pipe.Hold(isRequest)
	t.peer(p).feed = f
}

// pulled reports whether a PULL has begun the feed.
func (f *feed) pulled() bool { return f.end != 0 }
