package replica

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// withClock returns p1 with a clock, and a function by which a peer answers CLOCK.
func withClock() (w *working, answers func(from process.ID, now time.Duration)) {
	w = newWorking(nil)
	w.part.CompareClocks(func() time.Duration { return time.Hour + w.part.elapsed() }, func() {})
	return w, func(from process.ID, now time.Duration) {
		w.part.Receive(from, Clock{Incarnation: w.part.stances.incarnation, Answers: true, Now: int64(now)})
	}
}

func TestTheTimeBeginsOnceAMajorityHasShownItsClock(t *testing.T) {
	w, answers := withClock()
	answers(2, time.Hour)
	require.Zero(t, w.part.Clocks().Checked, "two of four clocks are known")

	answers(3, time.Hour)
	require.Equal(t, time.Hour, w.part.Clocks().Checked)
	w.part.BeginTime()
	require.Equal(t, 1, w.part.tob.Waiting(), "the rise")
}

func TestPeersThatAreDownDelayTheTimeOnlyBriefly(t *testing.T) {
	w, answers := withClock()
	answers(2, time.Hour)
	for range clockIntervals {
		require.Zero(t, w.part.Clocks().Checked)
		w.part.tickClocks()
	}
	require.Equal(t, time.Hour+clockIntervals*time.Second, w.part.Clocks().Checked)
}

// So it is in an upgrade, where p3 runs a build without a clock and p4 is down.
func TestAMajorityWithoutClocksShortensTheWait(t *testing.T) {
	w, answers := withClock()
	answers(2, time.Hour)
	answers(3, -1)
	for range clocklessIntervals {
		require.Zero(t, w.part.Clocks().Checked)
		w.part.tickClocks()
	}
	require.Equal(t, time.Hour+clocklessIntervals*time.Second, w.part.Clocks().Checked)
}
