package walk

import (
	"fmt"
	"time"

	"paxon/caspaxos"
)

// The keys of a drawn Purge take two collections, each of which takes up to 256 KiB of keys. The second one
// has more than 256 keys, and so has a caspaxos.Glance.
const purgedKeys, purgedKeyBytes = 1000, 500

// canPurge reports whether P serves in a calm cluster, and the others are a quorum without Q.
// On thin links, the burst of keys would delay the writes beyond commandTime.
func (o registerRules) canPurge(s Step) bool {
	if s.P == s.Q || !o.owes(o.host(s.P)) || !o.owes(o.host(s.Q)) {
		return false
	}
	return o.calm() && o.Thin == 0 && quorate(o.newest, without(o.serving(), s.Q))
}

// purge judges OW23. Q misses all deletions, so it returns with the values of every second key.
// P restarts, so no cache tells it that the keys are still deleted.
func (o registerRules) purge(s Step) {
	p := o.host(s.P)
	time.Sleep(2 * caspaxos.DefaultLimits().Fill) // Sweeps give the acceptors the copies that they lack.
	before := o.mostCopies()
	var keys []string
	var halves [2][]string
	for i := range s.N {
		key := fmt.Sprintf("%-*s", purgedKeyBytes, "purged "+o.newValue())
		keys = append(keys, key)
		halves[i%2] = append(halves[i%2], key)
	}
	o.putAll(p, halves[0], "doomed")
	time.Sleep(glance) // The values reach Q.
	o.crash(o.cluster.Kill, s.Q)
	o.putAll(p, halves[1], "doomed")
	o.putAll(p, keys, "")
	o.crash(o.cluster.Kill, s.P)
	o.cluster.Start(s.P, s.Q)
	o.eventually(Collects, heartbeat, func() error {
		if now := o.mostCopies(); now > before {
			return fmt.Errorf("a process holds %d copies: expected at most %d", now, before)
		}
		return nil
	})
}

// putAll is put for many keys at once.
func (o registerRules) putAll(p *host, keys []string, value string) {
	await := atOnce(keys, func(_ int, key string) error { return o.put(p, key, value) })
	demand(Serves, await(), "in a purge")
}

// mostCopies is how many copies the fullest acceptor holds, tombstones included.
func (o registerRules) mostCopies() (most int) {
	for _, id := range o.newest.Acceptors() {
		status, err := o.host(id).acceptor().Status(o.t.Context())
		demand(Runs, err, "%v has ended", id)
		most = max(most, status.Copies)
	}
	return most
}
