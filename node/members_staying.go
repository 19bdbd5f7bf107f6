package node

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/internal/ids"
	"paxon/process"
	"paxon/tob"
)

// A removal waits for connections this long, since the process may have just started. It looks so often.
const (
	stayingTime = 3 * time.Second
	stayingLook = 20 * time.Millisecond
)

// awaitStaying returns a *tob.EditError unless a majority of the acceptors that a removal leaves
// answers. CASPaxos would decide such a removal, and then nothing more. A new acceptor counts, because the
// removal waits for it.
func (r *Registers) awaitStaying(ctx context.Context, e caspaxos.Edit) error {
	begun, tick := time.Now(), time.NewTicker(stayingLook)
	defer tick.Stop()
	for len(e.Remove) > 0 {
		s, err := r.Status(ctx)
		if err != nil {
			return err
		}
		acceptors, staying := s.Configuration.Acceptors(), e.Goal(s.Configuration)
		up := slices.DeleteFunc(slices.Clone(staying), func(p process.ID) bool {
			return slices.Contains(acceptors, p) && s.misses(p)
		})
		accepts := func(p process.ID) bool { return slices.Contains(acceptors, p) }
		removes := slices.ContainsFunc(e.Remove, accepts)
		if !removes || len(staying) == 0 || len(up) >= process.Majority(len(staying)) {
			break
		}
		if time.Since(begun) > stayingTime {
			return &tob.EditError{
				Came: fmt.Sprintf("of the acceptors %v that would stay, %v reaches only %v",
					staying, r.id, up),
				Expected: "a majority: start the others, or remove those that are down first",
			}
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
		}
	}
	return nil
}

// checkNewAddresses returns a *ConfigError if a new process gets the address of one that stays. Members may
// exchange their addresses, which they announce one at a time. It runs on the event loop.
func (r *Registers) checkNewAddresses(m memberChange) error {
	c := r.loop.parts.Configuration()
	links := r.host.Links.Stats()
	for _, p := range slices.Sorted(maps.Keys(m.addresses)) {
		if slices.Contains(c.Members(), p) {
			continue
		}
		for _, other := range m.staying(c) {
			present := cmp.Or(links.Peers[other].Answered, r.loop.book[other])
			if other == r.id {
				present = r.config.config().own(present)
			}
			if other != p && cmp.Or(m.addresses[other], present) == m.addresses[p] {
				return addressTaken(p, other, m.addresses[p], kvMembers)
			}
		}
	}
	return nil
}

// staying returns processes that are sure to have a part after the change of a configuration.
func (m memberChange) staying(c caspaxos.Configuration) []process.ID {
	acceptors := m.edit.Goal(c)
	setsAllProposers := m.of != nil
	if setsAllProposers || len(c.Target) > 0 { // A change that waits may remove proposers too.
		return acceptors
	}
	proposers := slices.DeleteFunc(slices.Clone(c.Proposers), func(p process.ID) bool {
		return slices.Contains(m.edit.Remove, p) || slices.Contains(m.edit.Abstain, p)
	})
	return ids.Union(acceptors, proposers)
}
