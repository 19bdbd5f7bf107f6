package tob

import (
	"slices"

	"paxon/internal/ids"
	"paxon/process"
)

// A retired process may never deliver the configuration that retires it. FAREWELL tells it, in three ways:
//
//   - It answers each heartbeat of that process.
//   - It answers each request for instances or for a snapshot. A newcomer without a configuration sends
//     these, and no heartbeats.
//   - It goes to a newcomer once, unasked. That one may have heard too little to ask for anything.
//
// That last FAREWELL may be lost with its connection. A host then refuses the next one, and gives the reason.

// Dismiss sends FAREWELL to a process if that has retired, and reports whether it has. A part above the
// broadcast calls it for the sender of a request.
func (t *TOB) Dismiss(p process.ID) (retired bool) {
	latest := &t.Configurations.view.Value.latest
	if retired = slices.Contains(latest.Retired, p); retired {
		t.Net.Send(p, Farewell{latest.Batch()})
	}
	return retired
}

// dismissNewcomers makes each later configuration send FAREWELL to the processes that it retires. A founder
// needs none, because it always knows processes to send heartbeats to.
func (t *TOB) dismissNewcomers() {
	c := t.Configurations
	before := c.All()
	c.Subscribe(func() {
		for _, p := range ids.Without(before, c.All(), c.view.Value.founding.Processes()) {
			t.Dismiss(p)
		}
		before = c.All()
	})
}
