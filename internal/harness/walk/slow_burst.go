package walk

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

// throttle makes the disk of one process the only slow one. With 0, all disks are slow. Bursts may follow.
func (o *operator) throttle(slow process.ID) {
	o.throttled = true
	c := o.cluster
	for _, id := range c.Processes() {
		c.LimitDisk(id, 0)
		if slow == 0 || slow == id {
			c.LimitDisk(id, slowRate)
			o.witness.pace(id, func() int64 { return c.Written(id) })
		} else {
			o.witness.pace(id, nil)
		}
	}
}

// canBurst reports whether a disk is slow, the cluster serves, and no change is under way.
func (o *operator) canBurst(s Step) bool {
	serving := o.serving()
	if s.P != 0 && !slices.Contains(serving, s.P) {
		return false
	}
	// A small table of clients may expire a write that waits.
	return o.steady() && len(serving) > 0 && o.throttled && o.bursts < mostBursts && !o.fewClients
}

// trialBytes is what a disk may store in vain, because a leader gives up the lead on trial. The cluster then
// has a further election, as after a power cut.
func (o *operator) trialBytes() int {
	if o.variant.AwaitsLeaderDisk {
		return burstBytes
	}
	return 0
}

// burden sends a burst to the processes that serve, and judges OW19. Each client sends one write.
func (o *operator) burden(s Step) {
	o.bursts++
	bound, begun := drainTime(s, o.snapshotBytes()+o.trialBytes()), time.Now()
	ctx, cancel := o.within(bound)
	at := slices.Repeat(o.serving(), s.N)[:s.N]
	await := atOnce(o.seenByClients(at), func(i int, h *host) error {
		err := o.send(ctx, h, fmt.Sprint("burst ", i), burstBytes/s.N)
		if err != nil && h.id != s.P { // The process that loses its power owes no answer.
			return fmt.Errorf("%v has not answered a write: %w", h.id, err)
		}
		return nil
	})
	defer await() //nolint:errcheck // The crash may end the walk.
	defer cancel()
	if s.P != 0 {
		time.Sleep(crashAfter)
		o.crash(o.cluster.PowerFailure, s.P)
		o.start(o.hosts[s.P])
	}
	err := await()
	o.noteSent()
	if err == nil {
		err = persist(bound-time.Since(begun), 0, func() error {
			if err := rests(o.cluster); err != nil {
				return err
			}
			o.look()
			return o.probe()
		})
	}
	demand(Drains, err, "%v after a burst", bound)
}

// snapshotBytes bounds the snapshots that a burst causes. Only the state of the store has its bytes.
func (o *operator) snapshotBytes() int {
	if o.Subject != Store || !o.Retain {
		return 0
	}
	const earlier = burstBytes    // A snapshot follows after as much history as the one before it has bytes.
	last := o.bursts * burstBytes // It has the whole state.
	return earlier + last
}
