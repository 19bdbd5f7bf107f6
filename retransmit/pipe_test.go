package retransmit_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
)

func newPipeEnd() *end {
	e := newEnd(1)
	e.Order(func(p process.ID) bool { return p == 2 })
	e.from2(retransmit.Packet{})
	return e
}

// echo answers a probe.
func (e *end) echo(probe retransmit.Packet, ack uint64) {
	e.from2(retransmit.Packet{Seq: probe.Seq + 1, Ack: ack})
}

// probes returns the packets since the last take, none of which may have a message.
func (e *end) probes(t *testing.T) []retransmit.Packet {
	t.Helper()
	packets := e.take(t)
	require.NotEmpty(t, packets)
	for _, p := range packets {
		require.Nil(t, p.Body)
	}
	return packets
}

func TestNothingIsRepeatedWhileItWaitsInAPipe(t *testing.T) {
	e := newPipeEnd()
	e.SSend(2, "a")
	e.SSend(2, "b")
	e.take(t)
	e.clock.Advance(500 * ms)
	for _, probe := range e.probes(t) {
		e.echo(probe, 2)
	}
	e.clock.Advance(500 * ms)
	require.Empty(t, e.take(t))
	require.Zero(t, e.Kept(2))
}

func TestAnEchoRepeatsWhatIsLostOnce(t *testing.T) {
	e := newPipeEnd()
	e.SSend(2, "arrives")
	e.SSend(2, "lost")
	e.take(t)
	e.clock.Advance(500 * ms)
	probes := e.probes(t)
	e.SSend(2, "behind the probes")
	e.take(t)
	for _, probe := range probes {
		e.echo(probe, 1)
	}
	require.Equal(t, messages{"lost", nil}, e.bodies(t), "a probe follows")
}

func TestANewConnectionOrIncarnationIsProbed(t *testing.T) {
	for name, happen := range map[string]func(e *end){
		"connection":  func(e *end) { e.Reconnected(2) },
		"incarnation": func(e *end) { e.Receive(2, retransmit.Packet{From: 2}) },
	} {
		t.Run(name, func(t *testing.T) {
			e := newPipeEnd()
			for _, m := range []string{"a", "b", "c"} {
				e.SSend(2, m)
			}
			e.take(t)
			happen(e)
			probe := e.probes(t)[0]
			e.Receive(2, retransmit.Packet{From: probe.To, To: 1, Seq: probe.Seq + 1})
			require.Equal(t, messages{"a", "b", "c", nil}, e.bodies(t), "more than Burst")
		})
	}
}

func TestEveryProcessAnswersAProbe(t *testing.T) {
	e := newEnd(1)
	e.from2(retransmit.Packet{Seq: 1, Body: "a"})
	e.from2(retransmit.Packet{Seq: 6})
	require.Equal(t, []retransmit.Packet{{From: 1, To: 1, Seq: 7, Base: 1, Ack: 1}}, e.take(t))
}

func TestAMarkPassesByAnEchoOfALaterProbe(t *testing.T) {
	e := newPipeEnd()
	require.Nil(t, e.Pipe(3))
	require.Nil(t, e.Pipe(1))
	pipe := e.Pipe(2)
	first := pipe.Mark()
	require.False(t, pipe.Passed(first))
	probe, second := e.probes(t)[0], pipe.Mark()

	e.Receive(2, retransmit.Packet{From: 1, To: 7, Seq: probe.Seq + 1})
	e.from2(retransmit.Packet{Seq: probe.Seq + 101})
	require.False(t, pipe.Passed(first), "these echoes answer no probe of this incarnation")
	e.echo(probe, 0)
	require.True(t, pipe.Passed(first))
	require.False(t, pipe.Passed(second))
}

func TestHeldMessagesLeaveAtTheirRelease(t *testing.T) {
	e := newPipeEnd()
	e.SSend(2, "WRITE rejected")
	e.Pipe(2).Hold(func(m process.Message) bool { return m != "other" })
	e.Cancel(e.SSend(2, "WRITE cancelled"))
	e.SSend(2, "WRITE held")
	e.SSend(2, "other")
	require.Equal(t, messages{"WRITE rejected", "other"}, e.bodies(t))

	e.Pipe(2).Release()
	sent := e.take(t)
	require.Len(t, sent, 2)
	require.Equal(t, "WRITE held", sent[1].Body)
	e.echo(sent[0], 0)
	sent = e.take(t)
	require.Len(t, sent, 3, "the held one may be on its way")
	require.Equal(t, messages{"WRITE rejected", "other"}, messages{sent[0].Body, sent[1].Body})

	e.echo(sent[2], 0)
	e.Pipe(2).Release()
	e.echo(e.probes(t)[0], 0)
	require.Contains(t, e.bodies(t), "WRITE rejected", "an earlier repetition delays no later one")
}
