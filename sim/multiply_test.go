package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
)

// rally is an exchange between two processes. Each packet carries the number of hops that are left.
type rally struct {
	burst   int           // The packets that begin it.
	hops    int           // Of each chain.
	answers int           // To each packet.
	wait    time.Duration // Before the answers.
}

type rallier struct {
	rally
	host *Host
}

func (rallier) Start() {}
func (rallier) Turn()  {}

func (r rallier) Receive(from process.ID, packet retransmit.Packet) {
	left, _ := packet.Body.(int)
	switch {
	case left == 0:
	case r.wait == 0:
		r.send(from, r.answers, left)
	default:
		r.host.Clock().After(r.wait, func() { r.send(from, r.answers, left) })
	}
}

func (r rallier) send(to process.ID, packets, hops int) {
	for range packets {
		r.host.Net().Send(to, retransmit.Packet{Body: hops - 1})
	}
}

const rallyDelay = 2 * time.Millisecond

type rallyDriver struct{ timedDriver }

func (rallyDriver) Message(process.ID, process.ID, retransmit.Packet) []time.Duration {
	return []time.Duration{rallyDelay}
}

func (r rally) play() (received uint64, v *Violation) {
	w := NewWorld(2, rallyDriver{})
	w.Build = func(h *Host) Actor { return rallier{r, h} }
	w.Start(1)
	w.Start(2)
	v, _ = Guard(func() {
		w.Call(1, func() { rallier{r, w.Host(1)}.send(2, r.burst, r.hops) })
		w.Until(time.Hour)
	})
	return w.Received(), v
}

func TestMessagesThatMultiplyEndARun(t *testing.T) {
	for name, r := range map[string]rally{
		"two answers":            {burst: 1, hops: 18, answers: 2},
		"two answers by a timer": {burst: 1, hops: 18, answers: 2, wait: rallyDelay},
		"a crowd that stays":     {burst: 1000, hops: 200, answers: 1},
	} {
		_, v := r.play()
		require.NotNil(t, v, name)
		require.Contains(t, v.Detail, "messages multiply", name)
	}
}

func TestBurstsAndLongExchangesAreFree(t *testing.T) {
	for name, r := range map[string]rally{
		"many packets":    {burst: 50_000, hops: 4, answers: 1},
		"many timers":     {burst: 50_000, hops: 2, answers: 1, wait: rallyDelay},
		"a long pipeline": {burst: 100, hops: 1000, answers: 1},
	} {
		received, v := r.play()
		require.Nil(t, v, name)
		require.EqualValues(t, r.burst*r.hops, received, name)
	}
}
