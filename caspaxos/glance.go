package caspaxos

import "paxon/process"

// glance spares a sieve the looks at keys that are plainly deleted. A sieve has few looks in flight, because
// an answer may carry a long value. Looks at a large batch would take many round trips to the farthest
// acceptor, and tombstones would pile up. A glance asks about all keys at once, and gets no value.
//
// An acceptor doubts a key if its copy has a value, or is not durable yet. If no acceptor doubts a key, a
// look would end without a wait, and find no value. So that key passes the sieve without a look.
//
// The sieve never waits for a glance, whose messages are sent once, and are unknown to earlier builds.
// While an answer is missing, the glance spares no look. So the first looks of a sieve are never spared.
type glance struct {
	number    uint64
	silent    []process.ID    // The acceptors that have not answered.
	undoubted map[string]bool // The keys of the Glance that no answer has named.
}

// glanceAt asks all acceptors about some cells. The caller begins its looks afterwards. On ordered links,
// the glance is then complete when the first look ends.
func (p *CASPaxos) glanceAt(cells []*cell) *glance {
	g := &glance{number: p.number(), silent: p.acceptors, undoubted: make(map[string]bool, len(cells))}
	m := Glance{Number: g.number, Epoch: p.standing.Configuration.Epoch}
	for _, of := range cells {
		g.undoubted[of.key] = true
		m.Keys = append(m.Keys, of.key)
	}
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
		delete(g.undoubted, key)
	}
}

// clears reports whether all acceptors have answered, and none doubts a key. A nil glance clears no key.
func (g *glance) clears(key string) bool {
	return g != nil && len(g.silent) == 0 && g.undoubted[key]
}
