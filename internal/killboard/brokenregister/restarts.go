package brokenregister

import (
	"bytes"

	"paxon/register"
	"paxon/register/registertest"
	"paxon/seasons"
)

// earlierIncarnation counts an answer to an earlier incarnation for the round of the same number.
func earlierIncarnation(h seasons.Host, net links, c register.Config) register.Array {
	reads := edited{sound(h, net, c), on(func(m *register.AckRead) { m.Round.Incarnation = h.Incarnation })}
	return edited{reads, on(func(m *register.AckWrite) { m.Round.Incarnation = h.Incarnation })}
}

// unchangedValue stores a value only with the first round that wrote it. It keeps all promises.
func unchangedValue() registertest.Factory {
	return stored(func(_ seasons.Host, d disk) disk { return firstRound{d, map[uint64]register.Copy{}} })
}

type firstRound struct {
	disk
	last map[uint64]register.Copy // By instance.
}

func (d firstRound) Put(key uint64, c register.Copy, done func()) {
	if last := d.last[key]; bytes.Equal(last.Value, c.Value) {
		c.Read, c.Written = c.Read.Max(c.Written), last.Written
	}
	d.last[key] = c
	d.disk.Put(key, c, done)
}

// repeatedRead answers a repeated READ at once, although the fsync of the promise may be in flight.
func repeatedRead() registertest.Factory {
	return stored(func(_ seasons.Host, d disk) disk { return promisedOnce{d, map[uint64]register.Round{}} })
}

type promisedOnce struct {
	disk
	promised map[uint64]register.Round // By instance.
}

func (d promisedOnce) Put(key uint64, c register.Copy, done func()) {
	if isRead := c.Written.Less(c.Read); isRead && d.promised[key] == c.Read {
		done()
		return
	}
	d.promised[key] = c.Read
	d.disk.Put(key, c, done)
}
