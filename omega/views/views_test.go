package views_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/omega/views"
	"paxon/process"
)

const interval = 10 * time.Millisecond

// end is p3 of 4, with a time-out of three ticks. It is its own views.Work.
type end struct {
	*views.Detector
	net   *fake.Net[omega.Heartbeat]
	clock *fake.Clock
	disk  *fake.Disk[views.Wish]

	view                        process.View
	closed, resigned, convicted bool
	late                        int
	next                        uint64
	told                        string // The wish in the last heartbeat.
}

func newEnd() *end {
	e := &end{disk: fake.NewDisk[views.Wish](), view: 1, next: 1}
	e.start()
	return e
}

func (e *end) start() {
	e.net, e.clock = fake.NewNet[omega.Heartbeat](3, 4), &fake.Clock{}
	e.Detector = views.New(e.net, e.clock, e.disk, e, views.Config{
		Join: 2, Enter: 3,
		Interval: interval, Timeout: 3 * interval, Increase: interval, MaxTimeout: 5 * interval,
	}, omega.Hooks{Progress: func() omega.Progress { return omega.Progress{Next: e.next} }})
	e.Start()
}

func (e *end) View() process.View        { return e.view }
func (e *end) Open() bool                { return !e.closed }
func (e *end) Resigned() bool            { return e.resigned }
func (e *end) Convicted(process.ID) bool { return e.convicted }
func (e *end) Begun() uint64             { return e.next - 1 }
func (e *end) Tick() int                 { return e.late }

func (e *end) Enter(v process.View) {
	if v > e.view {
		e.view = v
		e.Entered()
	}
}

// hear takes the heartbeat of some processes, and ends the fsyncs.
func (e *end) hear(wish any, begun uint64, from ...process.ID) {
	for _, p := range from {
		e.Receive(p, omega.Heartbeat{
			Progress: omega.Progress{Highest: begun},
			Extras:   []omega.Extra{{Of: views.Extra, Bytes: fmt.Append(nil, wish)}},
		})
	}
	e.disk.ForceAll()
}

// pass lets ticks pass in which some processes are heard.
func (e *end) pass(ticks int, heard ...process.ID) {
	for range ticks {
		e.clock.Advance(interval)
		e.hear(1, 0, heard...)
	}
}

func (e *end) wish() string {
	for _, s := range e.net.Take() {
		e.told = string(s.Message.Extra(views.Extra))
	}
	return e.told
}

func TestReasonsForAWish(t *testing.T) {
	for name, c := range map[string]struct {
		ticks int // Until the wish.
		each  func(e *end)
	}{
		"silence":      {3, func(e *end) { e.hear(1, 0, 2, 4) }},
		"not open":     {3, func(e *end) { e.closed = true; e.hear(1, 0, 1) }},
		"late message": {4, func(e *end) { e.late++; e.hear(1, 0, 1) }},
		"stalled":      {4, func(e *end) { e.hear(1, 1, 1, 2) }},
		"convicted":    {1, func(e *end) { e.convicted = true }},
		"resigned":     {1, func(e *end) { e.resigned = true }},
		"given up":     {1, func(e *end) { e.hear(2, 0, 1) }},
	} {
		e, ticks := newEnd(), 0
		for ; e.wish() == "1" && ticks < 20; ticks++ {
			c.each(e)
			e.pass(1)
		}
		require.Equal(t, c.ticks, ticks, name)
		require.Equal(t, "2", e.wish(), name)
		require.EqualValues(t, 1, e.view, name)
	}
}

// BL.
func TestALiarAloneChangesNothing(t *testing.T) {
	e := newEnd()
	for _, wish := range []any{uint64(1<<64 - 1), 7, -1, "x", ""} {
		for range 5 {
			e.hear(wish, 99, 4, 3, 9)
			e.pass(1, 1)
		}
	}
	require.Equal(t, "1", e.wish())
}

func TestDeliveriesKeepALeaderThatIsAhead(t *testing.T) {
	e := newEnd()
	for range 20 {
		e.hear(1, 99, 1, 2, 4)
		e.next++
		e.pass(1)
	}
	require.Equal(t, "1", e.wish())
}

func TestAWishIsSharedOnceDurable(t *testing.T) {
	e := newEnd()
	e.hear(9, 0, 4)
	e.Receive(2, omega.Heartbeat{Extras: []omega.Extra{{Of: views.Extra, Bytes: []byte("6")}}})
	e.clock.Advance(interval)
	require.Equal(t, "1", e.wish())
	require.EqualValues(t, 1, e.view)

	e.disk.ForceAll()
	require.Equal(t, "6", e.wish())
	leader, _ := e.Trusted()
	require.EqualValues(t, 2, leader)

	e.view = 1 // The crash came before the view was durable.
	e.start()
	require.Equal(t, "6", e.wish())
}

func TestTheTimeoutGrowsWithViewsAndShrinksWithin(t *testing.T) {
	e := newEnd()
	for i, want := range []time.Duration{4 * interval, 5 * interval, 5 * interval} {
		e.Enter(process.View(2 + i))
		require.Equal(t, want, e.Timeout())
	}
	for _, want := range []time.Duration{4 * interval, 3 * interval, 3 * interval} {
		e.pass(5, 4)
		require.Equal(t, want, e.Timeout())
	}
	require.Equal(t, "4", e.wish())
}
