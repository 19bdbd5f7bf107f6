package failover

import (
	"slices"

	"paxon/process"
)

// resignation is the end of an incarnation that stops in order.
type resignation struct {
	given bool
	led   bool // It has trusted itself until then.
}

// Resign makes this incarnation lead no more, and tells the others at once.
func (f *Part) Resign() {
	if f.resignation.given {
		return
	}
	f.resignation = resignation{given: true, led: f.trusted == f.net.Self()}
	f.stale, f.news = true, max(f.news, 1)
	f.Reconsider()
	f.announce()
}

// Relieved reports whether a process that has resigned may stop. A leader waits until its successor trusts
// itself. If it stopped earlier, an election by a majority could lose its vote before it has the successor's.
// The leader does not wait if no other process is fit, or if they trust a third one already.
func (f *Part) Relieved() bool {
	o := f.known(f.trusted)
	if !f.resignation.led || o == nil || o.trusts == f.trusted {
		return true
	}
	return !slices.Contains([]process.ID{0, f.net.Self()}, o.trusts)
}
