package tob

// This file has what hosts need to take backups, and to begin a new cluster on one.

// Replayed reports whether the table of clients is known to come from a restored history, and not from the
// founders: see Parts.Restored. Newcomers of earlier builds have stored such tables.
func (t *TOB) Replayed() bool {
	return t.Restored && !t.Images && t.delivers && !t.copying.tableless && t.clients.Horizon == 0
}

// NumberClients makes this incarnation number its clients from first on. The host calls it before the first
// broadcast. Clients of an earlier cluster, whose processes had the same ids, then keep their names to
// themselves.
func (t *TOB) NumberClients(first uint64) {
	t.clientsNamed = first
	t.newOwn()
}

// foreign reports whether a client belongs to another cluster, and has no message in this one.
func (t *TOB) foreign(c Client) bool {
	return t.Foreign != nil && t.clients.Get(c) == nil && t.Foreign(c)
}

// fromFirst returns the checkpoint to begin with, given the stored one. It stores that of Parts.First, so no
// instance below is ever proposed or accepted. Earlier builds have decided such instances. These are dropped,
// unless the history continues beyond them.
func (t *TOB) fromFirst(stored Checkpoint) Checkpoint {
	if stored.Next >= t.First {
		return stored
	}
	if _, next := t.History.Bounds(); next > t.First {
		return stored
	}
	first := Checkpoint{Next: t.First}
	if t.Restored {
		first.Horizon = t.First
	}
	if t.Disk != nil {
		t.Disk.Put(checkpointKey, first, func() {})
	}
	return first
}
