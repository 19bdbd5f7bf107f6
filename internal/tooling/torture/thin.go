package torture

import (
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/seasons"
)

const (
	oneInLong   = 50
	mostSettles = 4 // A backlog adds at most so many times Config.Settle.
	// hauls is the number of longest messages after the faults. A link may carry each of them mostCopies
	// times, because a busy machine can change the leader, and chatter bytes a second besides.
	hauls, mostCopies, chatter = 3, 3, 32 << 10
)

// longBytes fill a thin link for 0.4 s, which is longer than the time-out of Ω. They are 0 on other links.
// A Byzantine variant makes progress only if a message reaches all well within that time-out. So its copies
// for all processes fill the link for 0.1 s together.
func (r *round) longBytes() int {
	p, proxies := r.Network.(*Proxies)
	if !proxies {
		return 0
	}
	seconds := 0.4
	if r.Variant.Liars != nil {
		seconds = 0.1 / float64(r.Processes)
	}
	return min(int(p.rate.Bytes()*seconds), 4<<20)
}

// abandon notes a call that has ended without an answer. The leader may still have to send its message to
// all. Each retry of a command is ordered again, so impatient clients can offer in seconds what takes a thin
// uplink a minute.
func (r *round) abandon(value string) {
	n, proxies := r.Network.(*Proxies)
	if !proxies || n.rate == 0 {
		return
	}
	bytes := float64(mostCopies * len(payloadOf(value)) * (r.Processes - 1))
	takes := time.Duration(bytes * float64(time.Second) / n.rate.Bytes())
	r.mu.Lock()
	defer r.mu.Unlock()
	r.drained = time.Now().Add(max(0, time.Until(r.drained)) + takes)
}

// settleTime is Config.Settle, and the whole seconds that the abandoned calls may still take. Some of those
// may never have reached a link, so the addition is bounded.
func (r *round) settleTime() time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.Settle + min(max(0, time.Until(r.drained)).Truncate(time.Second), mostSettles*r.Settle)
}

// haul judges TT9 and TT10, once all processes have caught up. Send must wait for the answer to a message of
// a size, and settled until all processes have it.
func (r *round) haul(ctx context.Context, send func(int) error, settled func(context.Context) error) error {
	n, proxies := r.Network.(*Proxies)
	if err := settled(ctx); err != nil || !proxies || r.long == 0 {
		return err
	}
	r.drained = time.Time{} // No client runs any more.
	begun, _ := time.Now(), n.links.Busiest()
	for range hauls {
		if err := send(r.long); err != nil {
			return fmt.Errorf("on links of %v (TT9 Moves): %w", n.rate, err)
		}
	}
	if err := settled(ctx); err != nil {
		return err
	}
	if slices.Contains(r.Variant.Relaxes, seasons.AnyCopies) {
		return nil // The variant promises no bound.
	}
	most := int64(mostCopies*hauls*r.long) + int64(chatter*time.Since(begun).Seconds())
	if carried := n.links.Busiest(); carried > most {
		return fmt.Errorf("a link has carried %d bytes for %d delivered: expected at most %d (TT10 Frugal)",
			carried, hauls*r.long, most)
	}
	return nil
}
