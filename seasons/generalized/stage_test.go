package generalized_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/generalized"
	"paxon/sim"
	"paxon/tob"
)

// A time of 2.001 ms is two steps and one fsync.
const (
	step  = time.Millisecond
	fsync = time.Microsecond
)

func recoveries() []string {
	return []string{"generalized", "generalized=centered", "generalized=unique"}
}

// stage is a monitored world. By default a message takes one step.
type stage struct {
	*sim.World
	t        *testing.T
	monitor  *sim.Monitor
	arrivals func(from, to process.ID, m process.Message) []time.Duration
	disk     time.Duration
	sent     map[string]int // The messages of the season between processes, by name.
	began    map[string]time.Duration
	stable   map[process.ID][]string
	took     map[process.ID]map[string]time.Duration // From the broadcast to Stable.
}

// newStage starts all processes. No time has passed yet.
func newStage(t *testing.T, v seasons.Variant, n int, o seasons.Options) *stage {
	t.Helper()
	require.NoError(t, v.Check(n))
	s := &stage{
		t: t, disk: fsync, sent: map[string]int{}, began: map[string]time.Duration{},
		stable: map[process.ID][]string{}, took: map[process.ID]map[string]time.Duration{},
	}
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		p := h.Net.Self()
		s.took[p] = map[string]time.Duration{}
		parts.Stable = func(m tob.Broadcast) {
			payload := string(m.Payload)
			s.stable[p], s.took[p][payload] = append(s.stable[p], payload), s.Now()-s.began[payload]
		}
		return broadcast(h, parts)
	}
	s.World = sim.NewWorld(n, s)
	s.monitor = sim.NewMonitor(s.World)
	s.Build = s.monitor.Build(v, o)
	for _, p := range s.All() {
		s.Start(p)
	}
	return s
}

// settled is a stage on which a leader has started a ballot.
func settled(t *testing.T, name string, n int) *stage {
	t.Helper()
	s := newStage(t, variant(t, name), n, seasons.DefaultOptions())
	s.finish(time.Second)
	clear(s.sent)
	return s
}

func (s *stage) Message(from, to process.ID, p retransmit.Packet) []time.Duration {
	if m, own := p.Body.(generalized.Message); own {
		name, _, _ := strings.Cut(fmt.Sprint(m), "(")
		s.sent[name]++
	}
	if s.arrivals != nil {
		return s.arrivals(from, to, p.Body)
	}
	return []time.Duration{step}
}

func (s *stage) Disk(process.ID) time.Duration           { return s.disk }
func (s *stage) Survives(_ process.ID, inFlight int) int { return inFlight / 2 }

func (s *stage) tob(p process.ID) *tob.TOB { return s.Host(p).Actor().(*seasons.Process).TOB() }

func (s *stage) broadcast(p process.ID, payloads ...string) {
	s.Call(p, func() {
		sim.BroadcastAll(s.tob(p).BroadcastAll, payloads, func(payload string) func(tob.Outcome) {
			s.began[payload] = s.Now()
			return s.monitor.Broadcast(p, payload, false)
		})
	})
}

func (s *stage) pass(d time.Duration) {
	over := false
	s.At(d, func() { over = true })
	for !over && s.Step() {
	}
}

// finish lets time pass, and demands that all is delivered and that all properties hold.
func (s *stage) finish(d time.Duration) {
	s.t.Helper()
	s.pass(d)
	s.monitor.Demand()
	require.Nil(s.t, s.monitor.Violation())
}

// split makes odd processes get the offers of odd ones first, and even processes those of even ones.
func (s *stage) split() {
	s.arrivals = func(from, to process.ID, m process.Message) []time.Duration {
		if _, offer := m.(generalized.Offer); offer && from%2 != to%2 {
			return []time.Duration{step + 2*fsync}
		}
		return []time.Duration{step}
	}
}

// variant is seasontest.Variant. That package would make Go compile all checkers once more for these tests.
func variant(t *testing.T, name string) seasons.Variant {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	return v
}
