package omega

import (
	"cmp"
	"time"

	"paxon/process"
)

// Config holds the times and rules of Ω. The defaults are those of seasons.DefaultOptions, for
// processes on one network with a round trip of some milliseconds at most; seasons.Options has values for a
// WAN. Processes may have different settings, and safety does not depend on any.
type Config struct {
	// Interval is the time between two heartbeats of a process. A shorter one allows a shorter Timeout,
	// and costs more messages.
	// Default: 50ms.
	Interval time.Duration

	// Timeout is how long a process may be silent before it is suspected, at first. It should be a few
	// times Interval. A shorter one replaces a crashed leader earlier, and suspects more processes
	// wrongly.
	// Default: 300ms.
	Timeout time.Duration

	// Increase is added to the time-out of a process each time that it was suspected wrongly, up to
	// MaxTimeout. Large steps end wrong suspicions sooner. Afterwards it takes longer to notice that
	// the process crashed.
	// Defaults: 100ms and 5s.
	Increase, MaxTimeout time.Duration

	// Alone lets a process lead that no other process hears. It is for registers that need no majority
	// of the processes (§6.3: Summer). Elsewhere a process that is cut off would lead for nothing.
	// A process still passes over a leader that has not heard it for a time-out.
	// Default: false, and true with Summer.
	Alone bool

	// Lag is how many instances a leader may be behind another process. A process that is further behind
	// does not lead, so that broadcasts do not wait until it has caught up. Zero is for any number. If it
	// is zero, package seasons sets Hooks.Trails, which goes by time. It also puts tob.Limits.Window here,
	// for detectors that do not know that hook.
	// Default: 0.
	Lag uint64

	// Failover says what replaces a leader before its time-out has passed. Package omega/failover reads it,
	// and the Detector does not.
	// Default: ByDoubt.
	Failover Failover

	// Tick is the unit in which a follower measures the silence of its leader, with ByDoubt. A leader is
	// deposed after six ticks at the earliest. Zero is for Timeout / 150, and at least 2ms. So a longer
	// time-out also makes the followers more patient.
	// Default: 2ms.
	Tick time.Duration

	// OrderlyStart gives a start without faults one leader. A process then waits for the process that ranks
	// first, for about Timeout at most.
	// Default: true.
	OrderlyStart bool
}

// EffectiveTick is Tick, or its default.
func (c Config) EffectiveTick() time.Duration {
	const least, inTimeout = 2 * time.Millisecond, 150
	return cmp.Or(c.Tick, max(least, (c.Timeout/inTimeout).Truncate(time.Millisecond)))
}

// Failover is a level of Config.Failover. Each includes the ones before it.
type Failover int

// The levels.
const (
	// ByTimeout replaces a leader when its heartbeats have timed out, as Fig. 28 does.
	ByTimeout Failover = iota
	// ByHints also replaces a leader that resigns, or whose connection ends.
	ByHints
	// ByDoubt also replaces a leader that does not answer a quorum while requests wait.
	ByDoubt
)

// Hooks connect Ω to its surroundings. Each may be nil.
type Hooks struct {
	// Healthy reports whether the storage makes progress. While it does not, this process sends no
	// heartbeats and does not lead.
	Healthy func() bool
	// Progress gives what the next heartbeat tells of total order broadcast. With Config.Lag, it is
	// also compared with the progress of other processes.
	Progress func() Progress
	// Heard is called with what the heartbeat of another process told.
	Heard func(from process.ID, p Progress)
	// HeardEarly takes the place of Heard for an early heartbeat, one between two intervals. Those must not
	// serve as a clock. With nil, Heard is called.
	HeardEarly func(from process.ID, p Progress)
	// Beat is called with each heartbeat of a process in Net.All.
	Beat func(from process.ID, h Heartbeat)
	// Waiting reports whether this process waits for a decision. Only then does it doubt a silent leader.
	Waiting func() bool
	// Trails reports whether this process gets new instances much later than another one. It then leaves the
	// leadership to the others, if that one is fit or has another leader. Trails takes the place of a
	// Config.Lag that equals DefaultLag. With any other Lag it is not called.
	Trails     func(p process.ID) bool
	DefaultLag uint64
	// Behind reports whether another process catches up, so that a quorum with it would wait.
	Behind func(p process.ID) bool
	// Elected says that a leader also needs the votes of a majority. Config.Alone then makes no process fit
	// that hears none: the others would trust it, and it would never know that it leads.
	Elected bool
	// Met is called when this process begins to hear another one, and when that one begins to hear it.
	Met func(p process.ID, told Progress)
	// Lags reports whether this process lags behind another one, although by less than Config.Lag.
	Lags func(behind process.ID) bool
	// Changed is called when Trusted has changed.
	Changed func()
	// Enough is the quorum rule. To lead, a process must be heard by processes that are enough for a
	// read and for a write, itself included. Nil is for a majority. It is not in Config, which has numbers
	// alone, so that options can be compared.
	Enough process.Quorums
	// Prepared reports whether this process has finished phase 1 for all undecided instances. A leader then
	// stays while a write quorum hears it, until a fit process takes over. Nil is for never.
	Prepared func() bool

	// Cost is how unsuitable a process is as a leader, such as its distance. It decides between the fit
	// processes that have recovered least often: the one of least cost is trusted. If costs are equal, the
	// smallest ID decides. For OM1, all processes must give the same costs from some time on. Nil is for no
	// difference.
	Cost func(p process.ID) uint64

	// Demerits are added to the epoch of a process for its rank. For OM1, all processes must give the same
	// numbers from some time on.
	Demerits func(p process.ID) uint64
	// Send takes the place of sending a heartbeat to all other processes. Early is false once in an interval.
	Send func(h Heartbeat, early bool)

	// Roster gives the present configuration. With nil, all processes vote and may lead.
	Roster func() Roster
	// MayLead reports whether a voter may lead. Config.OrderlyStart waits for no other. Nil is for all.
	MayLead func(p process.ID) bool
	// Subscribe is called by New, with the function to call whenever Roster or Net.All has changed.
	Subscribe func(changed func())
	// Built tells the host of a detector, so that the host's events reach it below any wrapper (Layers). New
	// calls it. A constructor of your own must call it only for a detector that it wraps by itself.
	Built func(layer Part)

	tellers []teller // See WithTeller.
}
