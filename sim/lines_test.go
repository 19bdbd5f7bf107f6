package sim_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// parcel is a message type of which the simulator knows nothing, and whose text is short.
type parcel struct {
	name  string
	parts map[int]*[][]byte
}

func (p parcel) String() string { return p.name }

func parcelOf(name string, size int) parcel {
	return parcel{name, map[int]*[][]byte{1: {make([]byte, size/2), make([]byte, size/2)}}}
}

// wired is a world whose actors note what reaches them.
type wired struct {
	*sim.World
	order    []string
	at       map[string]time.Duration
	arriving map[process.ID]int // By receiver.
}

type listener struct {
	*wired
	self process.ID
}

func (listener) Start()                {}
func (listener) Turn()                 {}
func (l listener) Arriving(process.ID) { l.arriving[l.self]++ }

func (l listener) Receive(_ process.ID, p retransmit.Packet) {
	name := fmt.Sprint(p.Body)
	l.order, l.at[name] = append(l.order, name), l.Now()
}

// wire starts a process for each line. The interventions may delay packets.
func wire(lines []sim.Line, interventions ...sim.Intervention) *wired {
	w := &wired{at: map[string]time.Duration{}, arriving: map[process.ID]int{}}
	s := sim.NewSchedule(seasons.Paxos(), "", len(lines))
	s.Lines, s.Interventions = lines, interventions
	w.World = sim.WorldOf(s)
	w.Build = func(h *sim.Host) sim.Actor { return listener{w, h.Net().Self()} }
	for _, p := range w.All() {
		w.Start(p)
	}
	return w
}

func (w *wired) send(from, to process.ID, name string, size int) {
	w.Host(from).Net().Send(to, retransmit.Packet{Body: parcelOf(name, size)})
}

func (w *wired) took(t *testing.T, name string, milliseconds float64) {
	t.Helper()
	assert.InDelta(t, milliseconds, w.at[name].Seconds()*1000, 4, name)
}

func even() sim.Line { return sim.Line{Up: 100_000, Down: 100_000, Queue: 1 << 20} }

func TestConnectionsShareALine(t *testing.T) {
	w := wire([]sim.Line{even(), even(), even(), even()})
	w.send(1, 2, "long", 10_000)
	w.send(1, 2, "behind", 0)
	w.send(1, 3, "half", 5000)
	w.send(1, 4, "beside", 0)
	w.Until(time.Second)
	require.Equal(t, []string{"beside", "half", "long", "behind"}, w.order)
	w.took(t, "beside", 6)
	w.took(t, "half", 103)
	w.took(t, "long", 152)
	require.Equal(t, map[process.ID]int{2: 39, 3: 19}, w.arriving, "one for each piece but the last")
}

func TestAThinDownlinkSlowsOnlyItsProcess(t *testing.T) {
	w := wire([]sim.Line{even(), even(), {Up: 100_000, Down: 10_000, Queue: 1}})
	w.send(1, 3, "first", 1000)
	w.send(2, 3, "second", 2000)
	w.send(1, 2, "wide", 5000)
	w.Until(time.Second)
	w.took(t, "wide", 57)
	w.took(t, "second", 308)
}

func TestALateLongPacketIsNotOvertaken(t *testing.T) {
	w := wire([]sim.Line{even(), even()},
		sim.Intervention{Act: sim.ActDelay, From: 1, To: 2, Message: "parcel", For: 50 * time.Millisecond})
	w.send(1, 2, "late", 1000)
	w.send(1, 2, "next", 0)
	w.Until(time.Second)
	require.Equal(t, []string{"late", "next"}, w.order)
	w.took(t, "late", 61)
}

func TestAFullQueueLosesPackets(t *testing.T) {
	w := wire([]sim.Line{{Up: 100_000, Down: 100_000, Queue: 1500}, even(), even()})
	for _, name := range []string{"a", "b", "lost"} {
		w.send(1, 2, name, 1000)
	}
	w.send(1, 3, "elsewhere", 2000)
	w.Until(time.Second)
	w.send(1, 2, "later", 1000)
	w.Until(2 * time.Second)
	require.ElementsMatch(t, []string{"a", "b", "elsewhere", "later"}, w.order)
}

func TestFaultsMeetAPacketOnItsWay(t *testing.T) {
	for name, c := range map[string]struct {
		fault    func(w *wired)
		expected []string
	}{
		"sender":   {func(w *wired) { w.Crash(1); w.Start(1) }, []string{"after"}},
		"receiver": {func(w *wired) { w.Crash(2); w.Start(2) }, []string{"after"}},
		"cut": {func(w *wired) {
			w.Cut(1, 2, true)
			w.Until(30 * time.Millisecond)
			w.Cut(1, 2, false)
		}, []string{"after"}},
		"pause": {func(w *wired) { w.Pause(2, 300*time.Millisecond, false) }, []string{"long", "after"}},
	} {
		w := wire([]sim.Line{even(), even()})
		w.send(1, 2, "long", 10_000)
		w.Until(20 * time.Millisecond)
		c.fault(w)
		w.send(1, 2, "after", 0)
		w.Until(time.Second)
		require.Equal(t, c.expected, w.order, name)
	}
}

func thinRuns() sim.Config {
	c := sim.DefaultConfig(seasons.Paxos(), 3)
	c.Links, c.Edits = sim.ThinLinks, sim.DefaultEdits
	return c
}

func TestMixedLinks(t *testing.T) {
	c := sim.DefaultConfig(seasons.Paxos(), 3)
	c.Links, c.Duration = sim.MixedLinks, 20*time.Millisecond
	var ordered bool
	regular := c.Variant.Broadcast
	c.Variant.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		ordered = h.Ordered != nil && h.Ordered(2)
		return regular(h, parts)
	}
	c.Broadcasts = 0
	for seed, lines := range map[uint64]int{3: -1, 4: 0, 7: -1, 13: 3} {
		s, _ := sim.Record(c, seed)
		require.Equal(t, lines >= 0, ordered, "seed %d", seed)
		require.Equal(t, ordered, len(s.Switches) > 0, "seed %d", seed)
		require.Len(t, s.Lines, max(0, lines), "seed %d", seed)
	}
}

func TestBadLinksInASchedule(t *testing.T) {
	s := sim.NewSchedule(seasons.Paxos(), "", 2)
	s.Duration, s.Switches, s.Lines = time.Second, []sim.Switch{sim.Ordered}, []sim.Line{even(), even()}
	file := written(t, s)
	for _, c := range [][3]string{
		{`"ordered"`, `"sorted"`, `switch "sorted": expected one of [ordered`},
		{`"up": 100000`, `"up": 0`, "line {Up:0 Down:100000 Queue:1048576}: expected 1 to"},
		{`"processes": 2`, `"processes": 3`, "2 lines: expected none, or 3"},
	} {
		_, err := sim.ReadSchedule(bytes.NewBufferString(strings.Replace(file, c[0], c[1], 1)))
		require.ErrorContains(t, err, c[2])
	}
}
