package caspaxos

import "paxon/process"

// glance spares a sieve the looks at keys that are plainly deleted. A sieve has few looks in flight, because
// an answer may carry a long value. A large batch would so take many round trips to the farthest acceptor,
// and tombstones would pile up. A glance asks about the whole batch at once, and its answers carry no value.
//
// An acceptor doubts a key if its copy has a value, or is not durable yet. If no acceptor doubts a key, a
// look would find no value at once. So that key passes the sieve, and only the others get a look.
//
// The sieve never waits for a glance. Its messages are sent once, and earlier builds do not know them.
// While an answer is missing, each key gets a look.
type glance struct {
	number  uint64
	silent  []process.ID    // The acceptors that have not answered.
	doubted map[string]bool // By key.
}

// glanceAt asks all acceptors about some cells.
func (p *CASPaxos) glanceAt(cells []*cell) *glance {
	g := &glance{number: p.number(), silent: p.acceptors, doubted: map[string]bool{}}
	m := Glance{g.number, p.standing.Configuration.Epoch, keysOf(cells)}
	for _, q := range p.acceptors {
		p.parts.Net.Send(q, m)
	}
	return g
}

// onGlance answers with the keys that this acceptor doubts.
func (p *CASPaxos) onGlance(from process.ID, m Glance) {
	if !p.serves(from, m.Epoch) {
		return
	}
	var doubted []string
	for _, key := range m.Keys {
		c := p.table.find(key)
		if c != nil && (exists(c.value) || c.pending()) {
			doubted = append(doubted, key)
		}
	}
	p.parts.Net.Send(from, Glanced{m.Number, doubted})
}

// onGlanced takes the answer of an acceptor. A nil glance expects none.
func (g *glance) onGlanced(from process.ID, m Glanced) {
	if g == nil || m.Number != g.number {
		return
	}
	g.silent = without(g.silent, from)
	for _, key := range m.Doubted {
		g.doubted[key] = true
	}
}

// clears reports whether all acceptors have answered, and none doubts a key. A nil glance clears no key.
func (g *glance) clears(key string) bool {
	return g != nil && len(g.silent) == 0 && !g.doubted[key]
}
