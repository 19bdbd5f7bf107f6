package brokenregister

import (
	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
)

// received makes sound registers whose incoming messages are changed, or dropped if change returns false.
func received(
	change func(h seasons.Host) func(from process.ID, m register.Message) (register.Message, bool),
) registertest.Factory {
	return func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		return changed{sound(h, net, c), change(h)}
	}
}

type changed struct {
	register.Array
	change func(from process.ID, m register.Message) (register.Message, bool)
}

func (a changed) Receive(from process.ID, m register.Message) bool {
	m, ok := a.change(from, m)
	return !ok || a.Array.Receive(from, m)
}

// onAckRead makes sound registers whose answers to reads are changed.
func onAckRead(change func(m register.AckRead) register.AckRead) registertest.Factory {
	return received(func(seasons.Host) func(process.ID, register.Message) (register.Message, bool) {
		return func(_ process.ID, m register.Message) (register.Message, bool) {
			if ack, is := m.(register.AckRead); is {
				return change(ack), true
			}
			return m, true
		}
	})
}

// readIgnored reads ⊥, whatever the answers hold.
func readIgnored() registertest.Factory {
	return onAckRead(func(m register.AckRead) register.AckRead {
		m.Written, m.Value = register.Round{}, nil
		return m
	})
}

// lowestWins takes the value with the lowest write round of the answers.
func lowestWins() registertest.Factory {
	return onAckRead(func(m register.AckRead) register.AckRead {
		if len(m.Value) > 0 {
			m.Written.Number = 1<<20 - m.Written.Number
		}
		return m
	})
}

// lastWins ignores the write rounds: it takes the value in the answer that came last.
func lastWins() registertest.Factory {
	return received(func(seasons.Host) func(process.ID, register.Message) (register.Message, bool) {
		order := uint64(0)
		return func(_ process.ID, m register.Message) (register.Message, bool) {
			if ack, is := m.(register.AckRead); is && len(ack.Value) > 0 {
				order++
				ack.Written = register.Round{Number: order}
				return ack, true
			}
			return m, true
		}
	})
}

// inventsValue returns a value of its own where nothing was written.
func inventsValue() registertest.Factory {
	return onAckRead(func(m register.AckRead) register.AckRead {
		if len(m.Value) == 0 {
			m.Value, m.Written = register.Value("invented"), register.Round{Number: 1}
		}
		return m
	})
}

// namelessAbort does not say which round won.
func namelessAbort() registertest.Factory {
	return received(func(seasons.Host) func(process.ID, register.Message) (register.Message, bool) {
		return func(_ process.ID, m register.Message) (register.Message, bool) {
			switch m := m.(type) {
			case register.NackRead:
				m.Higher = register.Round{}
				return m, true
			case register.NackWrite:
				m.Higher = register.Round{}
				return m, true
			}
			return m, true
		}
	})
}

// panics panics when a higher round wins.
func panics() registertest.Factory {
	return received(func(seasons.Host) func(process.ID, register.Message) (register.Message, bool) {
		return func(_ process.ID, m register.Message) (register.Message, bool) {
			if nack, is := m.(register.NackRead); is {
				panic("beaten by " + nack.Higher.String())
			}
			return m, true
		}
	})
}
