package loop

import (
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/internal/budget"
	"paxon/process"
	"paxon/retransmit"
)

func always() bool { return true }

// begun makes an inbox whose loop has begun.
func begun(admit func() bool) *Inbox {
	in := newInbox(admit)
	in.release()
	return in
}

func packet(seq uint64) retransmit.Packet { return retransmit.Packet{Seq: seq} }

func TestTheInboxKeepsTheOrderOfEachPeer(t *testing.T) {
	in := newInbox(always)
	var m, none mail
	require.False(t, in.receive(1, []retransmit.Packet{packet(1), packet(2)}, &none))
	require.False(t, in.receive(2, []retransmit.Packet{packet(1)}, &none))
	in.release()
	require.True(t, in.take(&m))
	require.Equal(t, []arrival{{1, packet(1)}, {1, packet(2)}, {2, packet(1)}}, m.packets)
}

func TestPeekNeedsAnIdleLoopWithoutMail(t *testing.T) {
	in, seen := newInbox(always), 0
	see := func() { seen++ }
	require.False(t, in.Peek(see), "the loop has not begun")
	in.release()
	require.True(t, in.Peek(func() { require.False(t, in.Peek(see), "another caller peeks") }))
	in.Post(func() {})
	require.False(t, in.Peek(see), "mail waits")
	require.True(t, in.take(&mail{}))
	require.False(t, in.Peek(see), "an iteration runs")
	in.release()
	require.True(t, in.Peek(see))
	in.Stop()
	require.False(t, in.Peek(see), "the loop has ended")
	require.Equal(t, 1, seen)
}

func TestAPeerWaitsUntilItsPacketsAreTaken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in := newInbox(always)
		var m, none mail
		in.receive(1, []retransmit.Packet{packet(1)}, &none)
		second := false
		go func() {
			in.receive(1, []retransmit.Packet{packet(2)}, &none)
			second = true
		}()
		in.receive(2, []retransmit.Packet{packet(1)}, &none) // Others do not wait for it.
		synctest.Wait()
		require.False(t, second)
		in.release()
		require.True(t, in.take(&m))
		synctest.Wait()
		require.True(t, second)
		m = mail{}
		in.release()
		require.True(t, in.take(&m))
		require.Equal(t, []arrival{{1, packet(2)}}, m.packets)
	})
}

// The goroutine that brings packets takes all mail and runs the iteration, unless one is running.
func TestTheReceiverRunsTheIteration(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in := begun(always)
		in.Post(func() {})
		var mine, loops mail
		require.True(t, in.receive(1, []retransmit.Packet{packet(1)}, &mine))
		require.Len(t, mine.packets, 1)
		require.Len(t, mine.calls, 1)
		require.True(t, in.quiet())
		taken := false
		go func() {
			require.True(t, in.take(&loops))
			taken = true
		}()
		require.False(t, in.receive(1, []retransmit.Packet{packet(2)}, &mail{}), "an iteration runs")
		require.False(t, in.quiet())
		synctest.Wait()
		require.False(t, taken)
		in.release()
		synctest.Wait()
		require.True(t, taken, "the loop takes the mail that came meanwhile")
		require.Equal(t, []arrival{{1, packet(2)}}, loops.packets)
	})
}

func TestNoPacketsAreTakenWhileTheDiskIsBehind(t *testing.T) {
	var behind atomic.Bool
	behind.Store(true)
	in := begun(func() bool { return !behind.Load() })
	var m mail
	require.False(t, in.receive(1, []retransmit.Packet{packet(1)}, &m))
	in.Post(func() {})
	require.True(t, in.take(&m))
	require.Len(t, m.calls, 1)
	require.Empty(t, m.packets)
	in.release()
	behind.Store(false)
	in.Post(func() {}) // The end of an fsync posts a call.
	m = mail{}
	require.True(t, in.take(&m))
	require.Len(t, m.packets, 1)
}

func TestAClosedInboxEndsAllWaits(t *testing.T) {
	synctest.Test(t, func(*testing.T) {
		in := newInbox(always)
		in.receive(1, []retransmit.Packet{packet(1)}, &mail{})
		go in.receive(1, []retransmit.Packet{packet(2)}, &mail{})
		taken := begun(always)
		go func() { require.False(t, taken.take(&mail{})) }()
		synctest.Wait()
		in.Stop()
		taken.Stop()
		synctest.Wait()
		require.False(t, in.Post(func() {}))
		require.False(t, in.Submit(Call(nil)))
		require.False(t, in.receive(process.ID(1), []retransmit.Packet{packet(3)}, &mail{}))
		in.release()
		require.False(t, in.take(&mail{}))
	})
}

// The inbox is closed while another goroutine runs an iteration. The loop ends after that.
func TestTheLoopOutlastsTheLastIteration(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in := begun(always)
		require.True(t, in.receive(1, []retransmit.Packet{packet(1)}, &mail{}))
		ended := false
		go func() {
			require.False(t, in.take(&mail{}))
			ended = true
		}()
		in.Stop()
		synctest.Wait()
		require.False(t, ended)
		in.release()
		synctest.Wait()
		require.True(t, ended)
	})
}

func TestArrivingBytesKeepTheirPlaceAndNeverWait(t *testing.T) {
	in := newInbox(always)
	var m mail
	for range 2 {
		in.arriving(2, &m)
	}
	in.receive(2, []retransmit.Packet{packet(1)}, &m)
	for range 2 {
		in.arriving(2, &m)
	}
	in.release()
	require.True(t, in.take(&m))
	bytes := arrival{2, retransmit.Packet{Body: Incomplete{}}}
	require.Equal(t, []arrival{bytes, {2, packet(1)}, bytes}, m.packets)
}

func TestBuffersOfALargeIterationAreNotKept(t *testing.T) {
	require.Nil(t, budget.Emptied(make([]func(), 1<<14+1)))
	kept := []func(){func() {}}
	require.Empty(t, budget.Emptied(kept))
	require.Nil(t, kept[0], "the old element can be garbage-collected")
}
