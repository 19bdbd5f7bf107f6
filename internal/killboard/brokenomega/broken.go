package brokenomega

import (
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

// Config is the configuration of the sound detector.
func Config() omega.Config {
	return omega.Config{
		Interval: 8 * time.Millisecond, Timeout: 30 * time.Millisecond,
		Increase: 10 * time.Millisecond, MaxTimeout: 300 * time.Millisecond, Lag: 16,
	}
}

// Sound is the detector of package omega. The others wrap it, and break it.
func Sound(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	return omega.New(net, h.Clock, h.Incarnation, Config(), hooks)
}

// changed replaces Trusted by a function.
type changed struct {
	omega.Part
	trusted func() (process.ID, bool)
}

func (c changed) Trusted() (process.ID, bool) { return c.trusted() }

// neverElects never trusts a process.
func neverElects(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	return changed{Sound(h, net, hooks), func() (process.ID, bool) { return 0, false }}
}

// electsItself makes every process trust itself.
func electsItself(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	return changed{Sound(h, net, hooks), func() (process.ID, bool) { return net.Self(), true }}
}

// electsTheDead trusts the same process for ever, even after that has crashed.
func electsTheDead(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	part := Sound(h, net, hooks)
	var first process.ID
	return changed{part, func() (process.ID, bool) {
		if first == 0 {
			first, _ = part.Trusted()
		}
		return first, first != 0
	}}
}

// changesForEver trusts all processes in turn, each for some five heartbeats.
func changesForEver(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	heard, tell := 0, hooks.Heard
	hooks.Heard = func(from process.ID, p omega.Progress) {
		heard++
		tell(from, p)
	}
	all := net.All()
	return changed{Sound(h, net, hooks), func() (process.ID, bool) {
		return all[heard/5%len(all)], true
	}}
}

// ignoresEpochs does not count recoveries (trap 2: a lost RECOVERED; docs/traps.md). An unstable
// process with a small ID is trusted whenever it is up.
func ignoresEpochs(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	return omega.New(net, h.Clock, 1, Config(), hooks)
}

// impatient has a time-out that is shorter than the time between two heartbeats, and never grows.
func impatient(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	c := Config()
	c.Timeout = c.Interval / 2
	c.Increase, c.MaxTimeout = 0, c.Timeout
	return omega.New(net, h.Clock, h.Incarnation, c, hooks)
}

// ignoresStorage sends heartbeats although its storage hangs (trap 3: a leader that cannot work).
func ignoresStorage(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	hooks.Healthy = nil
	return Sound(h, net, hooks)
}

// hidesProgress sends heartbeats that do not tell how far the process has come (trap 5: the last decision).
func hidesProgress(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	hooks.Progress = nil
	return Sound(h, net, hooks)
}

// ignoresLag lets a process lead even if it is far behind the others.
func ignoresLag(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	c := Config()
	c.Lag = 0
	return omega.New(net, h.Clock, h.Incarnation, c, hooks)
}

// BeatsTooSoon sends heartbeats from the constructor.
func BeatsTooSoon(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	part := Sound(h, net, hooks)
	part.Start()
	return part
}

// countsHeads lets a process lead only if a majority hears it, even where other quorums are enough.
func countsHeads(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	hooks.Enough = nil
	return Sound(h, net, hooks)
}

// ignoresFitness trusts a process that sends heartbeats, even if it hears no other process (trap 3).
func ignoresFitness(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	return believer{Sound(h, net, hooks)}
}

type believer struct{ omega.Part }

func (b believer) Receive(from process.ID, h omega.Heartbeat) {
	h.Fit = true
	b.Part.Receive(from, h)
}
