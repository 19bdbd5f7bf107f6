//go:build long

package tobtest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob/tobtest"
)

// withOmega is plain Paxos whose Ω gets a changed host or configuration.
func withOmega(change func(h *seasons.Host, c *omega.Config)) seasons.Variant {
	v := seasons.Paxos()
	detector := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		change(&h, &c)
		return detector(h, net, c, hooks)
	}
	return v
}

// worn is a clock whose timers all get one length, once it has armed a thousand.
type worn struct {
	process.Clock
	length time.Duration
	armed  int
}

func (w *worn) After(d time.Duration, fire func()) (cancel func()) {
	w.armed++
	if w.armed > 1000 {
		d = w.length
	}
	return w.Clock.After(d, fire)
}

func wornTimers(length time.Duration) seasons.Variant {
	return withOmega(func(h *seasons.Host, _ *omega.Config) {
		h.Clock = &worn{Clock: h.Clock, length: length}
	})
}

// impatient is retransmission that ignores a peer for good, after a thousand s-sends without an answer.
type impatient struct {
	retransmit.Module
	unanswered map[process.ID]int
}

func (i impatient) SSend(to process.ID, m process.Message) retransmit.Ticket {
	i.unanswered[to]++
	return i.Module.SSend(to, m)
}

func (i impatient) Receive(from process.ID, packet retransmit.Packet) {
	if i.unanswered[from] < 1000 {
		i.unanswered[from] = 0
		i.Module.Receive(from, packet)
	}
}

func givesUp() seasons.Variant {
	v := seasons.Paxos()
	v.Retransmit = func(h seasons.Host, c retransmit.Config) retransmit.Module {
		return impatient{retransmit.New(h.Net, h.Clock, h.Incarnation, c), map[process.ID]int{}}
	}
	return v
}

func uncappedBackOff() seasons.Variant {
	v := seasons.Paxos()
	v.Retransmit = func(h seasons.Host, c retransmit.Config) retransmit.Module {
		c.MaxInterval = time.Hour
		return retransmit.New(h.Net, h.Clock, h.Incarnation, c)
	}
	return v
}

// timid is an election that waits for all three processes, once it has had no leader for ten seconds.
type timid struct {
	omega omega.Part
	clock process.Monotonic
	ledAt time.Duration
}

func (e *timid) Leader() (process.ID, bool) {
	p, trusts := e.omega.Trusted()
	waits := e.clock.Now()-e.ledAt > 10*time.Second && len(e.omega.Outputs()) < 3
	if !trusts || waits {
		return 0, false
	}
	e.ledAt = e.clock.Now()
	return p, true
}

func awaitsAll() seasons.Variant {
	v := seasons.Paxos()
	v.Leader = func(h seasons.Host, o omega.Part) leader.Leader {
		clock, _ := h.Clock.(process.Monotonic)
		return &timid{o, clock, clock.Now()}
	}
	return v
}

// hiding is an election that names no leader that Ω suspects, but elects no other.
type hiding struct{ *elector }

func (h hiding) Leader() (process.ID, bool) {
	if h.leads() || h.leader != 0 && !h.host.Suspects(h.leader) {
		return h.leader, true
	}
	return 0, false
}

func ignoresOmega(t *testing.T) seasons.Variant {
	t.Helper()
	return fallWith(t, electing(func(e *elector) election {
		e.anyLeader = true
		return newRaft(e)
	}))
}

func hidesSuspects(t *testing.T) seasons.Variant {
	t.Helper()
	v := ignoresOmega(t)
	elect := v.Leader
	v.Leader = func(h seasons.Host, o omega.Part) leader.Leader {
		elect(h, o)
		return hiding{seasons.Meet[elector](h)}
	}
	return v
}

func ignoresDisk() seasons.Variant {
	v := seasons.Paxos()
	detector := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		hooks.Healthy = nil
		return detector(h, net, c, hooks)
	}
	return v
}

// boasting is the links of an Ω whose heartbeats always say that their sender is fit.
type boasting struct{ process.Net[omega.Heartbeat] }

func (b boasting) Send(to process.ID, h omega.Heartbeat) {
	h.Fit = true
	b.Net.Send(to, h)
}

func alwaysFit() seasons.Variant {
	v := seasons.Paxos()
	detector := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		return detector(h, boasting{net}, c, hooks)
	}
	return v
}

// Each mistake passes the scripts.
func TestEachKindOfStepFindsAMistake(t *testing.T) {
	for name, c := range map[string]struct {
		variant    seasons.Variant
		step, hint string
	}{
		"a timer becomes zero": {wornTimers(0), "ten minutes of calm", "sets a timer of 0s"},
		"a timer becomes 1 µs": {wornTimers(time.Microsecond), "ten minutes of calm", "events in 1ms"},
		"a timer becomes tiny": {wornTimers(time.Millisecond / 50), "ten minutes of calm", "events in 1s"},
		"a timer sleeps":       {wornTimers(time.Hour), "away after the calm", "a timer that stops"},
		"links give up":        {givesUp(), "a follower is away", "gives up on a silent peer"},
		"no cap of a back-off": {uncappedBackOff(), "all links are cut", "MaxInterval"},
		"no cap of a time-out": {
			withOmega(func(_ *seasons.Host, c *omega.Config) {
				c.Increase, c.MaxTimeout = time.Second, time.Hour
			}),
			"away after the outages", "MaxTimeout",
		},
		"an election awaits all":       {awaitsAll(), "away when an outage ends", "look at the election"},
		"a deaf process is fit":        {alwaysFit(), "hears no process", "Heartbeat.Fit"},
		"an election ignores Ω":        {ignoresOmega(t), "disk hangs", "Host.Suspects"},
		"an election hides its leader": {hidesSuspects(t), "disk hangs", "elects none"},
		"Ω ignores the disk":           {ignoresDisk(), "disk hangs", "Hooks.Healthy"},
		"a time-out never grows": {
			withOmega(func(_ *seasons.Host, c *omega.Config) { c.MaxTimeout = c.Timeout }),
			"links stay slow", "never grows",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			a := conformance.CrashRecovery()
			a.Layers = []string{conformance.Script, tobtest.Long}
			failures := conformance.Failures(tobtest.Check(func() seasons.Variant { return c.variant }, a))
			require.Len(t, failures, 1)
			t.Log(failures[0])
			require.Equal(t, tobtest.Long, failures[0].Layer)
			require.Contains(t, failures[0].Replay, c.step)
			require.ErrorContains(t, failures[0], c.hint)
			if c.step == "links stay slow" {
				require.NotContains(t, failures[0].Detail, "must be shorter")
			}
		})
	}
}
