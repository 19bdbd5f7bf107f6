package torture

import (
	"context"
	"fmt"
	"time"
)

const (
	oneInLong = 50
	// hauls is the number of longest messages after the faults. A link may carry each of them mostCopies
	// times, because a busy machine can change the leader, and chatter bytes a second besides.
	hauls, mostCopies, chatter = 3, 3, 32 << 10
)

// longBytes fill a thin link for 0.4 s, which is longer than the time-out of Ω. They are 0 on other links.
func longBytes(n Network) int {
	if p, proxies := n.(*Proxies); proxies {
		return min(int(p.rate.Bytes()*0.4), 4<<20)
	}
	return 0
}

// abandon notes a call that has ended without an answer. Its message may still be on its way.
func (r *round) abandon(value string) { r.unanswered.Add(int64(len(payloadOf(value)))) }

// settleTime is Config.Settle, and the time that a leader's thin uplink needs for the unanswered calls. Each
// retry of a command is ordered again, so impatient clients can offer in seconds what takes a minute.
func (r *round) settleTime() time.Duration {
	n, proxies := r.Network.(*Proxies)
	if !proxies || n.rate == 0 {
		return r.Settle
	}
	bytes := mostCopies * r.unanswered.Load() * int64(r.Processes-1)
	return r.Settle + time.Duration(float64(bytes)/n.rate.Bytes())*time.Second
}

// haul judges TT9 and TT10, once all processes have caught up. Send must wait for the answer to a message of
// a size, and settled until all processes have it.
func (r *round) haul(ctx context.Context, send func(int) error, settled func(context.Context) error) error {
	n, proxies := r.Network.(*Proxies)
	if err := settled(ctx); err != nil || !proxies || r.long == 0 {
		return err
	}
	r.unanswered.Store(0)
	begun, _ := time.Now(), n.busiest()
	for range hauls {
		if err := send(r.long); err != nil {
			return fmt.Errorf("on links of %v (TT9 Moves): %w", n.rate, err)
		}
	}
	err := settled(ctx)
	most := int64(mostCopies*hauls*r.long) + int64(chatter*time.Since(begun).Seconds())
	if carried := n.busiest(); err == nil && carried > most {
		return fmt.Errorf("a link has carried %d bytes for %d delivered: expected at most %d (TT10 Frugal)",
			carried, hauls*r.long, most)
	}
	return err
}

// busiest returns the most bytes that one link has carried since the last call.
func (n *Proxies) busiest() (bytes int64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, l := range n.links {
		bytes = max(bytes, l.carried.Swap(0))
	}
	return bytes
}
