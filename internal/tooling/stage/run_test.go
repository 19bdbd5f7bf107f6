package stage

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// resending sends to all processes by a timer, for ever.
type resending struct {
	clock process.Clock
	net   retransmit.Net[register.Message]
}

func (resending) Receive(process.ID, register.Message) bool { return true }
func (resending) Restarted(process.ID)                      {}

func (r resending) tick() {
	for _, p := range r.net.All() {
		r.net.Send(p, register.Read{Instance: 1})
	}
	r.clock.After(time.Millisecond, r.tick)
}

// Two of five processes are no quorum, so a script may wait in vain while their messages pile up.
func TestARunDoesNotWaitBehindACut(t *testing.T) {
	subject := Subject{Instances: 1, Build: func(
		_ *sim.Monitor, h seasons.Host, net retransmit.Net[register.Message], _ register.Config,
	) Part {
		r := resending{h.Clock, net}
		h.Clock.After(time.Millisecond, r.tick)
		return r
	}}
	a := conformance.CrashRecovery()
	a.Processes = 5
	s := newStage(subject, a, prompt{}, 0, false)
	s.Isolate(1, 3)
	s.Run(func() bool { return false })
	require.False(t, s.violated(), s.detail)
	require.InDelta(t, mostHeld*s.window(), len(s.messages), float64(2*a.Processes))
}
