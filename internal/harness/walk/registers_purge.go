package walk

import (
	"cmp"
	"fmt"
	"sync"
	"time"

	"paxon/caspaxos"
)

// The keys of a drawn Purge take two collections, each of which takes up to 256 KiB of keys. The second one
// has more than 256 keys, and so has a caspaxos.Glance.
const purgedKeys, purgedKeyBytes = 1000, 500

// canPurge reports whether P serves in a calm cluster, and the others are a quorum without Q.
// On thin links, the burst of keys would delay the writes beyond commandTime.
func (k *keeper) canPurge(s Step) bool {
	if s.P == s.Q || !k.owes(k.post(s.P)) || !k.owes(k.post(s.Q)) {
		return false
	}
	return k.calm() && k.Thin == 0 && quorate(k.now, without(k.serving(), s.Q))
}

// purge judges OW23. Q misses all deletions, so it returns with the values of every second key.
// P restarts, so no cache tells it that the keys are still deleted.
func (k *keeper) purge(s Step) {
	p := k.post(s.P)
	time.Sleep(2 * caspaxos.DefaultLimits().Fill) // Sweeps give the acceptors the copies that they lack.
	before := k.mostCopies()
	var keys []string
	var halves [2][]string
	for i := range s.N {
		key := fmt.Sprintf("%-*s", purgedKeyBytes, "purged "+k.newValue())
		keys = append(keys, key)
		halves[i%2] = append(halves[i%2], key)
	}
	k.putAll(p, halves[0], "doomed")
	time.Sleep(glance) // The values reach Q.
	k.halt(Kill, s.Q)
	k.putAll(p, halves[1], "doomed")
	k.putAll(p, keys, "")
	k.halt(Kill, s.P)
	k.cluster.Start(s.P, s.Q)
	k.eventually(Collects, heartbeat, func() error {
		if now := k.mostCopies(); now > before {
			return fmt.Errorf("a process holds %d copies: expected at most %d", now, before)
		}
		return nil
	})
}

// putAll is put for many keys at once.
func (k *keeper) putAll(p *post, keys []string, value string) {
	errs := make([]error, len(keys))
	var clients sync.WaitGroup
	for i, key := range keys {
		clients.Go(func() { _, errs[i] = k.change(p, key, func(string) string { return value }) })
	}
	clients.Wait()
	k.must(Serves, cmp.Or(errs...), "in a purge")
	for _, key := range keys {
		k.cold[key] = value
	}
}

// mostCopies is how many copies the fullest acceptor holds, tombstones included.
func (k *keeper) mostCopies() (most int) {
	for _, id := range k.now.Acceptors() {
		status, err := k.post(id).Status(k.t.Context())
		k.must(Runs, err, "%v has ended", id)
		most = max(most, status.Copies)
	}
	return most
}
