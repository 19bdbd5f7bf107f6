package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/strict"
	"paxon/process"
	"paxon/retransmit"
)

// spinner repeats a step that causes its next event.
type spinner struct {
	host *Host
	step func(s *spinner)
	left int
}

func (s *spinner) Start() {
	s.left--
	if s.left > 0 {
		s.step(s)
	}
}

func (s *spinner) Receive(process.ID, retransmit.Packet) { s.Start() }
func (*spinner) Turn()                                   {}

func spinByTimer(d time.Duration) func(s *spinner) {
	return func(s *spinner) { s.host.Clock().After(d, s.Start) }
}

func spinByMessage(s *spinner) { s.host.Net().Send(1, retransmit.Packet{Body: "again"}) }

type timedDriver struct {
	Driver
	strict.Timed
}

const spins = 10_000

// spun runs a spinner to its end, and returns its panic.
func spun(driver Driver, step func(s *spinner)) *Violation {
	w := NewWorld(1, driver)
	w.Strict = true
	w.Build = func(h *Host) Actor { return &spinner{h, step, spins} }
	w.Start(1)
	v, _ := Guard(func() { w.Until(time.Second) })
	return v
}

func TestOnlyATimedWorldEndsAStandstill(t *testing.T) {
	for cause, step := range map[string]func(s *spinner){
		"p1 sets a timer of 0s":       spinByTimer(0),
		"p1 sets a timer of -1h0m0s":  spinByTimer(-time.Hour),
		"p1 sets a timer of 50ns":     spinByTimer(50),
		"p1 sends a string to itself": spinByMessage,
	} {
		v := spun(timedDriver{}, step)
		require.NotNil(t, v, cause)
		require.Contains(t, v.Detail, cause)
		require.Nil(t, spun(nil, step), cause)
	}
}

func TestImmediateEventsAreFreeWhileTimePasses(t *testing.T) {
	require.Nil(t, spun(timedDriver{}, func(s *spinner) {
		s.host.Clock().After(leastDelay, func() { spinByMessage(s) })
	}))
}

func TestTheCallsOfADriverAreNoStandstill(t *testing.T) {
	w := NewWorld(1, timedDriver{})
	s := &spinner{host: w.Host(1)}
	w.Build = func(*Host) Actor { return s }
	w.Start(1)
	for range spins {
		w.Call(1, func() { spinByMessage(s) })
		w.Step()
	}
	require.EqualValues(t, spins, w.Received())
}
