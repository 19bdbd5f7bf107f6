package brokenregister

import (
	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/seasons"
)

// edit returns the message that the registers get in the place of one that has come.
type edit = func(m register.Message) register.Message

// on edits the messages of type M, and leaves all others as they are.
func on[M register.Message](change func(m *M)) edit {
	return func(m register.Message) register.Message {
		if own, is := m.(M); is {
			change(&own)
			return own
		}
		return m
	}
}

// edited is registers whose incoming messages are changed.
type edited struct {
	register.Array
	edit edit
}

func (a edited) Receive(from process.ID, m register.Message) bool {
	return a.Array.Receive(from, a.edit(m))
}

// received makes sound registers whose incoming messages of type M are changed.
func received[M register.Message](change func(m *M)) registertest.Factory {
	return func(h seasons.Host, net links, c register.Config) register.Array {
		return edited{sound(h, net, c), on(change)}
	}
}

// readIgnored reads ⊥, whatever the answers hold.
func readIgnored(m *register.AckRead) { m.Written, m.Value = register.Round{}, nil }

// lowestWins takes the value with the lowest write round of the answers.
func lowestWins(m *register.AckRead) {
	if len(m.Value) > 0 {
		m.Written.Number = 1<<20 - m.Written.Number
	}
}

// lastWins ignores the write rounds: it takes the value in the answer that came last.
func lastWins(h seasons.Host, net links, c register.Config) register.Array {
	order := uint64(0)
	return edited{sound(h, net, c), on(func(m *register.AckRead) {
		if len(m.Value) > 0 {
			order++
			m.Written = register.Round{Number: order}
		}
	})}
}

// inventsValue returns a value of its own where nothing was written.
func inventsValue(m *register.AckRead) {
	if len(m.Value) == 0 {
		m.Value, m.Written = register.Value("invented"), register.Round{Number: 1}
	}
}

// namelessAbort does not say which round won.
func namelessAbort(h seasons.Host, net links, c register.Config) register.Array {
	reads := edited{sound(h, net, c), on(func(m *register.NackRead) { m.Higher = register.Round{} })}
	return edited{reads, on(func(m *register.NackWrite) { m.Higher = register.Round{} })}
}

// panics panics when a higher round wins.
func panics(m *register.NackRead) { panic("beaten by " + m.Higher.String()) }
