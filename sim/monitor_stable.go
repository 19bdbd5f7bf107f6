package sim

import (
	"fmt"
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// StableOrder is the contract of tob.Parts.Stable in a variant with a Preorder. A stable message was
// broadcast, and is delivered in the end. Each incarnation gets it once, before its delivery, and after
// exactly those conflicting messages that are delivered before it.
const StableOrder = "TO6 Stable order"

// stable is the fact that a message is stable at a process. Traces leave it out.
type stable struct {
	client   tob.Client // A stable message is never skipped, so its process never gives it another name.
	sequence uint64
	payload  string
}

func stableOf(m tob.Broadcast) stable { return stable{m.Client, m.Sequence, string(m.Payload)} }

func (stable) Judge() process.Judge { return nil }
func (s stable) String() string     { return fmt.Sprintf("stable(%q)", s.payload) }

// watchesStable is the fact that an incarnation reports its stable messages.
type watchesStable struct{}

func (watchesStable) Judge() process.Judge { return nil }
func (watchesStable) String() string       { return "reports stable messages" }

// stableLog has the stable messages that wait for their delivery.
type stableLog struct {
	at   map[process.ID]map[stable]bool // At the present incarnation.
	open []stableMessage                // Delivered nowhere, by payload.
}

type stableMessage struct {
	stable
	after map[stable]bool // The conflicting messages of stableLog.open that come before it.
}

func (log *stableLog) find(m stable) int {
	return slices.IndexFunc(log.open, func(o stableMessage) bool { return o.stable == m })
}

// conflict reports whether the order of two messages matters.
func (p *Properties) conflict(a, b stable) bool {
	x, y := []byte(a.payload), []byte(b.payload)
	return a.client == b.client || p.conflicts != nil && (p.conflicts(x, y) || p.conflicts(y, x))
}

// becameStable checks a message against the order of delivery, and against the order at other processes.
func (p *Properties) becameStable(q process.ID, m stable) {
	if p.stable.at[q] == nil {
		p.stable.at[q] = map[stable]bool{}
	}
	p.checks(StableOrder)
	here := p.stable.at[q]
	switch delivered := m.sequence <= p.broadcast.sequences[m.client]; {
	case here[m], p.followsDelivered(q, m) != delivered:
		p.fail(StableOrder, "%.64q is stable at %v, but its sequence is stable or delivered there already",
			m.payload, q)
	case !delivered:
		p.followsOpen(q, m)
	}
	here[m] = true
}

// followsDelivered checks m against what others have delivered and q has not. It reports whether m is there.
func (p *Properties) followsDelivered(q process.ID, m stable) (found bool) {
	log := p.broadcast
	for _, batch := range log.batches[min(int(log.next[q])-1, len(log.batches)):] {
		for message := range tob.Unpack(batch) {
			switch o := stableOf(message); {
			case o == m:
				return true
			case !p.stable.at[q][o] && p.conflict(o, m):
				p.fail(StableOrder, "%.64q is stable at %v without the conflicting %.64q, which is "+
					"delivered before it", m.payload, q, o.payload)
			}
		}
	}
	return false
}

// followsOpen checks that a message without a position has the same predecessors wherever it is stable.
func (p *Properties) followsOpen(q process.ID, m stable) {
	log, after := p.stable, map[stable]bool{}
	message := tob.Broadcast{Client: m.client, Sequence: m.sequence, Payload: []byte(m.payload)}
	if !p.broadcast.carries && p.broadcast.of(message) == nil {
		p.fail(StableOrder, "%.64q is stable at %v, but no process broadcast it", m.payload, q)
	}
	for _, o := range log.open {
		if log.at[q][o.stable] && p.conflict(o.stable, m) {
			after[o.stable] = true
		}
	}
	i := log.find(m)
	if i < 0 {
		i = slices.IndexFunc(log.open, func(o stableMessage) bool { return o.payload > m.payload })
		if i < 0 {
			i = len(log.open)
		}
		log.open = slices.Insert(log.open, i, stableMessage{m, after})
	} else if known := log.open[i].after; !maps.Equal(known, after) {
		p.fail(StableOrder, "%.64q is stable at %v after the conflicting %.64q, and elsewhere after %.64q",
			m.payload, q, log.payloads(after), log.payloads(known))
	}
}

func (log *stableLog) payloads(of map[stable]bool) (all []string) {
	for _, o := range log.open {
		if of[o.stable] {
			all = append(all, o.payload)
		}
	}
	return all
}

// deliveredStable checks that the messages of a batch were stable at q, and that they keep their order.
func (p *Properties) deliveredStable(q process.ID, batch register.Value) {
	log := p.stable
	for message := range tob.Unpack(batch) {
		m := stableOf(message)
		if !log.at[q][m] {
			p.fail(StableOrder, "%v delivers %.64q, which was not stable there: expected a call of the "+
				"host's Parts.Stable before", q, m.payload)
		}
		delete(log.at[q], m)
		i := log.find(m)
		if i < 0 {
			continue
		}
		log.open = slices.Delete(log.open, i, i+1)
		for _, o := range log.open {
			if !o.after[m] && p.conflict(o.stable, m) {
				p.fail(StableOrder, "%v delivers %.64q, but the conflicting %.64q was stable before it",
					q, m.payload, o.payload)
			}
			delete(o.after, m)
		}
	}
}

// owedStable finds a message that was stable, and is delivered nowhere.
func (p *Properties) owedStable() (payload string, owed bool) {
	if p.stable == nil || len(p.stable.open) == 0 {
		return "", false
	}
	return p.stable.open[0].payload, true
}
