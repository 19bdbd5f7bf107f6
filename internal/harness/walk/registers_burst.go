package walk

import (
	"context"
	"errors"
	"strings"
	"time"

	"paxon/kv/registers"
)

// canBurst reports whether a disk is slow, a process serves, and no change is under way.
func (k *keeper) canBurst(s Step) bool {
	if s.P != 0 && !k.owes(k.post(s.P)) {
		return false
	}
	return k.steady() && k.those(k.owes) != nil && k.throttled && k.bursts < mostBursts
}

// burden writes a burst of new keys at the processes that serve, and judges OW19.
func (k *keeper) burden(s Step) {
	k.bursts++
	bound := drainTime(s, 0)
	clients := newSurge(k.t.Context(), s, bound)
	defer clients.abandon()
	serving := k.those(k.owes)
	for i := range s.N {
		id := serving[i%len(serving)]
		engine := registers.New(k.post(id).Registers)
		key := "long " + k.newValue()
		value := key + strings.Repeat(".", burstBytes/s.N-len(key))
		clients.send(i, id, func(ctx context.Context) error {
			if _, _, err := engine.Begin(ctx, key, setTo([]byte(value)))(); err != nil {
				return err
			}
			k.mu.Lock()
			defer k.mu.Unlock()
			k.cold[key] = value
			return nil
		})
	}
	if s.P != 0 {
		time.Sleep(crashAfter)
		k.halt(PowerCut, s.P)
		k.cluster.Start(s.P)
	}
	err := clients.await()
	if err == nil {
		err = clients.awaitService(k.cluster, k.probeAll)
	}
	k.must(Drains, err, "%v after a burst", bound)
}

// probeAll is probe at each process.
func (k *keeper) probeAll() (all error) {
	k.look()
	for _, p := range k.posts {
		all = errors.Join(all, k.probe(p))
	}
	return all
}

// rewriteTime is how long a slow disk needs to rewrite the keys of all bursts, as a change of members does.
func (k *keeper) rewriteTime() time.Duration {
	if !k.throttled {
		return 0
	}
	const copies = 2 // The promise stores the value, and so does the vote.
	return diskTime(copies * k.bursts * burstBytes)
}
