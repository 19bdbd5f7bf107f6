package walk

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

// throttle gives a rate to the disk of a process, or with 0 to all disks. Bursts may follow.
func (o *operator) throttle(slow process.ID) {
	throttle(o.cluster, slow)
	o.throttled = true
	c := o.cluster
	for _, id := range c.Processes() {
		if slow == 0 || slow == id {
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
	steady := o.quiet() && o.now.Target == nil && len(serving) > 0
	// A small table of clients may expire a write that waits.
	return steady && o.throttled && o.bursts < mostBursts && !o.fewClients
}

// trialBytes is what a disk may store in vain, because a leader gives up the lead on trial. The cluster then
// has a further election, as after a power cut.
func (o *operator) trialBytes() int {
	if o.variant.AwaitsLeaderDisk {
		return burstBytes
	}
	return 0
}

// burden sends a burst to the processes that serve, and judges OW19.
func (o *operator) burden(s Step) {
	o.bursts++
	bound := drainTime(s, o.snapshotBytes()+o.trialBytes())
	clients := newSurge(o.t.Context(), s, bound)
	defer clients.abandon()
	serving := o.serving()
	answers := make([]*answer, s.N)
	for i := range answers {
		id := serving[i%len(serving)]
		p := o.hosts[id].program
		value := o.newValue()
		clients.send(i, id, func(ctx context.Context) error {
			if kept, isStore := p.(store); isStore {
				return kept.overwrite(ctx, fmt.Sprint("burst ", i), value, burstBytes/s.N)
			}
			payload := bytes.Repeat([]byte(" "), burstBytes/s.N)
			copy(payload, value)
			at, err := concurrentWrite(p)(ctx, payload)
			answers[i] = &answer{receipt{at, value}, id, err}
			return err
		})
	}
	if s.P != 0 {
		time.Sleep(crashAfter)
		o.crash(o.cluster.PowerFailure, s.P)
		o.start(o.hosts[s.P])
	}
	err := clients.await()
	for _, a := range answers {
		if a != nil {
			o.note(*a)
		}
	}
	if err == nil {
		err = clients.awaitService(o.cluster, func() error {
			o.look()
			return o.probe()
		})
	}
	if err != nil {
		o.fail(Drains, "%v after a burst, %v", bound, err)
	}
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

// overwrite fills a key with repetitions of a value. The writes of a burst leave the shared list alone,
// because each conflict there would send their bytes again.
func (s store) overwrite(ctx context.Context, key, value string, size int) error {
	filler := bytes.Repeat([]byte(value), size/len(value))
	_, _, err := s.Change(ctx, key, setTo(filler))
	return err
}
