package caspaxostest

import (
	"fmt"
	"slices"

	"paxon/caspaxos"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/sim"
)

// marked is one incarnation that counts marks of the messages that arrive at it.
type marked struct {
	Part
	stage  *stage
	self   process.ID
	copies *Copies
}

// Receive takes a packet.
func (m marked) Receive(from process.ID, packet retransmit.Packet) {
	m.mark(packet.Body)
	m.Part.Receive(from, packet)
}

func (m marked) mark(body process.Message) {
	marks, config := m.stage.World.Marks, m.Part.Configuration()
	switch b := body.(type) {
	case caspaxos.Ask:
		if b.Epoch < config.Epoch {
			marks.Make(sim.EarlierEpoch)
		}
	case caspaxos.Collect:
		marks.Make(sim.CopyAsksToBury)
	case caspaxos.Advance:
		if slices.Contains(config.Proposers, m.self) &&
			!slices.Contains(m.stage.plan.initial.Proposers, m.self) {
			marks.Make(sim.AddedCollects)
		}
	case caspaxos.Remove:
		for _, t := range b.Tombstones {
			c := m.copies.Of[t.Key]
			if s, err := caspaxos.Decode(c.Value); err == nil && !s.Exists && c.Written == t.Ballot &&
				c.Written.Less(c.Read) {
				marks.Make(sim.TombstoneKept)
			}
		}
	}
}

// Copies is a Store that shows the copies of registers in it, by their keys. Took, if it is not nil, is
// called with each copy that is put.
type Copies struct {
	process.Store
	Of   map[string]register.Copy
	Took func(key string, c register.Copy)

	slots map[string]uint64 // Where each copy was put.
	from  uint64            // The copies in lower slots were dropped.
}

// WatchCopies makes a Store show its copies.
func WatchCopies(store process.Store) *Copies {
	c := &Copies{Store: store, Of: map[string]register.Copy{}, slots: map[string]uint64{}}
	for space := range process.Space(8) {
		store.Stored(space, func(slot uint64, r process.Record) bool {
			c.saw(slot, r)
			return true
		})
	}
	return c
}

// Put is process.Store.
func (c *Copies) Put(space process.Space, key uint64, r process.Record, done func()) {
	if cell, ok := c.saw(key, r); ok && c.Took != nil {
		c.Took(cell.Key, cell.Copy)
	}
	c.Store.Put(space, key, r, done)
}

func (c *Copies) saw(slot uint64, r process.Record) (cell caspaxos.Cell, ok bool) {
	if s, ok := r.(caspaxos.Standing); ok {
		c.from = s.Slots
	}
	if cell, ok = r.(caspaxos.Cell); !ok || cell.Key == "" {
		return cell, false
	}
	c.Of[cell.Key], c.slots[cell.Key] = cell.Copy, slot
	return cell, true
}

// value is the state of a key that a backup of the store would have, "∅" if the key does not exist there.
func (c *Copies) value(key string) string {
	if s, err := caspaxos.Decode(c.Of[key].Value); err == nil && s.Exists && c.slots[key] >= c.from {
		return fmt.Sprintf("%s@%d", s.Value, s.Version)
	}
	return "∅"
}

// markConfiguration marks a new configuration.
func (s *stage) markConfiguration(c caspaxos.Configuration) {
	before, known := s.seen[c.Epoch-1]
	if !known && c.Epoch == 2 {
		before, known = s.plan.initial, true
	}
	same := func(a, b caspaxos.Quorums) bool { return slices.Equal(a.Members(), b.Members()) }
	if known && same(before.Prepare, c.Prepare) && same(before.Accept, c.Accept) &&
		!slices.Equal(before.Proposers, c.Proposers) {
		s.World.Marks.Make(sim.ProposersChanged)
	}
}

// markOutcome marks an outcome of a process.
func (s *stage) markOutcome(p process.ID, o caspaxos.Outcome) {
	changed, _ := o.Result.(bool)
	switch {
	case o.Status == caspaxos.NotMember:
		s.World.Marks.Make(sim.ChangeCutOff)
	case changed && !slices.Contains(s.part(p).Configuration().Acceptors(), p):
		s.World.Marks.Make(sim.GatewayChanged)
	}
}
