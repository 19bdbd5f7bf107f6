package sim

import (
	"hash/fnv"
	"strings"

	"paxon/internal/claims"
	"paxon/register"
	"paxon/tob"
)

// A careless outsider uses its sequences for other payloads too, as a sender does that has lost its state. So
// the outcome of the broadcast says too little, and its process compares payloads as a real one does.
//
// The other payload is as long as the first, and nothing is drawn. So a seed has the same faults and the same
// timing with and without careless outsiders.

// careless is the Message of the ActClient of such an outsider.
const careless = "careless"

// carelessEvery is one in how many seeds has careless outsiders.
const carelessEvery = 7

// drawsCareless reports whether the outsiders of a run are careless.
func (r *runner) drawsCareless() bool {
	return r.config.Careless && r.seed%carelessEvery == carelessEvery-1 && r.comparesPayloads()
}

// comparesPayloads reports whether each process has a history to compare payloads with.
func (r *runner) comparesPayloads() bool { return r.plan.roles == nil }

// otherPayload is what a careless outsider sends in place of a payload: M1 for m1.
func otherPayload(payload string) string { return strings.ToUpper(payload) }

// sendCarelessly hands a process the current message of an outsider, every second time with another payload.
// It then repeats two messages that the process has delivered, of which the second gets another payload.
func (r *runner) sendCarelessly(c *outsider, h *Host) {
	c.handed++
	payload := c.payloads[c.sequence-1]
	if c.handed%2 == 0 {
		payload = otherPayload(payload)
	}
	r.send(c, h, c.sequence, payload)
	delivered := min(broadcastOf(h).Last(c.client).Sequence, c.sequence-1)
	if delivered == 0 || !h.up {
		return
	}
	repeated := 1 + c.handed%delivered
	r.send(c, h, repeated, c.payloads[repeated-1])
	r.send(c, h, delivered, otherPayload(c.payloads[delivered-1]))
}

// claim returns the done for a message, which passes the judged outcome on.
func (h *Host) claim(m tob.Broadcast, done func(tob.Outcome)) func(tob.Outcome) {
	if h.claims == nil {
		h.claims = h.newClaims()
	}
	return h.claims.Single(m, nil, func(_, _ int, o tob.Outcome) { done(o) })
}

func (h *Host) newClaims() *claims.Claims {
	return claims.New(claims.Host{
		Digest: func(payload []byte) uint64 {
			sum := fnv.New64a()
			_, _ = sum.Write(payload) // It never fails.
			return sum.Sum64()
		},
		Last:         broadcastOf(h).Last,
		Next:         broadcastOf(h).Next,
		KeepsHistory: func() bool { return true },
		Read:         func(from register.Instance) []register.Value { return h.History.read(from, 0) },
		Beside: func(work, done func()) {
			work()
			done()
		},
	})
}
