package fall_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/internal/harness/fake"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons/fall"
)

// wires are links of three processes. Messages that the test does not let through are lost.
type wires struct {
	queue []sent
	parts [4]consensus.Array
	disks [4]*fake.Disk[register.Copy]
}

type sent struct {
	from, to process.ID
	m        register.Message
}

type port struct {
	*wires
	self process.ID
}

func (p port) Self() process.ID  { return p.self }
func (p port) All() []process.ID { return []process.ID{1, 2, 3} }
func (p port) Send(to process.ID, m register.Message) {
	p.queue = append(p.queue, sent{p.self, to, m})
}

func (p port) SSend(to process.ID, m register.Message) retransmit.Ticket {
	p.Send(to, m)
	return retransmit.Ticket{}
}
func (p port) Cancel(retransmit.Ticket)     {}
func (p port) Waits(retransmit.Ticket) bool { return false }

// start begins new incarnations of all, on their disks.
func (w *wires) start(window uint64) {
	w.queue = nil
	for p := process.ID(1); p <= 3; p++ {
		if w.disks[p] == nil {
			w.disks[p] = fake.NewDisk[register.Copy]()
		}
		w.disks[p].Crash()
		registers := register.New(port{w, p}, w.disks[p], register.Config{
			Members: func(register.Instance) []process.ID { return []process.ID{1, 2, 3} },
			Ahead:   100, Window: window, Permission: true,
		})
		w.parts[p] = fall.New(consensus.New(registers), registers, register.Instance(window))
	}
}

// run delivers all messages between the processes that are up.
func (w *wires) run(up ...process.ID) {
	is := map[process.ID]bool{}
	for _, p := range up {
		is[p] = true
	}
	for len(w.queue) > 0 {
		s := w.queue[0]
		w.queue = w.queue[1:]
		if is[s.from] && is[s.to] {
			w.parts[s.to].Receive(s.from, s.m)
			w.disks[s.to].ForceAll()
		}
	}
}

func (w *wires) propose(p process.ID, l register.Instance, k register.Round, v string) *outcome {
	o := &outcome{}
	w.parts[p].At(l).Propose(k, register.Value(v), func(d register.Value, ok bool, higher register.Round) {
		*o = outcome{o.calls + 1, string(d), ok, higher}
	})
	return o
}

// TestWindowMustStay shows why a process must not start with another window; package node/storage sees to
// it with agreed.json. Permission is for the instance a window later. All processes restart while p3 has
// permission for instance 3, and has used it at its own copy alone. With another window, p2 gets permission
// for the same instance, and two values are decided there.
func TestWindowMustStay(t *testing.T) {
	for second, same := range map[uint64]bool{2: true, 1: false} {
		w := &wires{}
		w.start(2)
		o := w.propose(3, 1, register.Round{Number: 1, Process: 3, Incarnation: 1}, "a1")
		w.run(1, 2, 3)
		require.True(t, o.ok)
		require.True(t, w.parts[3].Permitted(3))
		w.propose(3, 3, register.Round{Process: 3, Incarnation: 1}, "a3")
		w.run(3) // It gets no further than its own copy.

		w.start(second)
		o = w.propose(2, 2, register.Round{Number: 1, Process: 2, Incarnation: 2}, "b2")
		w.run(1, 2)
		require.True(t, o.ok)
		k := register.Round{Process: 2, Incarnation: 2}
		if !w.parts[2].Permitted(3) {
			k.Number = 1
		}
		decided := w.propose(2, 3, k, "b3")
		w.run(1, 2)
		require.True(t, decided.ok)

		again := w.propose(1, 3, register.Round{Number: 2, Process: 1, Incarnation: 2}, "c3")
		w.run(1, 3)
		require.True(t, again.ok)
		require.Equal(t, same, decided.decision == again.decision,
			"window 2, then %d: instance 3 is decided %s, and again %s",
			second, decided.decision, again.decision)
	}
}
