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
// itself, or a third process. If it stopped earlier, an election by a majority could lose its vote before it
// has the successor's. It also waits while a quorum trusts it. Such an election names it until then, so it
// would stop with its lease. The leader does not wait if no other process is fit.
func (f *Part) Relieved() bool {
	o, self := f.known(f.trusted), f.net.Self()
	if !f.resignation.led || o == nil {
		return true
	}
	voters := f.givenRoster().Voters
	loyal := slices.DeleteFunc(slices.Clone(voters), func(p process.ID) bool {
		return f.Suspects(p) || f.known(p) == nil || f.known(p).trusts != self
	})
	return o.trusts != 0 && o.trusts != self && !f.hooks.Enough.Both(voters, loyal)
}
