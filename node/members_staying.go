package node

import (
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/caspaxos"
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
