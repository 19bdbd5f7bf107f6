package tob

import "paxon/register"

// This file has what hosts need to take backups, and to begin a new cluster on one.

// Valid reports whether bytes are a batch, so that Scan does not panic.
func Valid(batch register.Value) bool {
	return len(batch) == 1 && batch[0] == packNil || IsEdit(batch) || valid(batch)
}

// Decide takes the batch that the next instance has decided, and returns the messages that it delivers. A
// value that is not Valid counts as a no-op, as in the broadcast.
func (c *Clients) Decide(batch register.Value) (delivered register.Value) {
	if !Valid(batch) {
		batch = Noop()
	}
	t := TOB{clients: c.clients, pool: newPool()}
	delivered, messages := t.withoutDuplicates(c.next, batch)
	c.configurations.deliver(c.next, batch, c.clients)
	if c.next++; c.clients.lazy && messages == 0 {
		c.clients.prune(c.next - 1)
		c.epoch = c.next
	}
	return delivered
}

// Replayed reports whether the table of clients is known to come from a restored history, and not from the
// founders: see Parts.Restored. Newcomers of earlier builds have stored such tables.
func (t *TOB) Replayed() bool {
	return t.Restored && !t.Images && t.delivers && !t.copying.tableless && t.clients.horizon == 0
}

// NumberClients makes this incarnation number its clients from first on. The host calls it before the first
// broadcast. Clients of an earlier cluster, whose processes had the same ids, then keep their names to
// themselves.
func (t *TOB) NumberClients(first uint64) {
	t.clientsNamed = first
	t.newOwn()
}
