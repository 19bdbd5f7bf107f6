package main

import (
	"fmt"
	"math/rand/v2"
)

// someRequest acts on a lock as its caller sees it, which may be stale.
func someRequest(r *rand.Rand, m *locks) []byte {
	name := fmt.Sprint("lock", r.IntN(3))
	return encode(request{
		Verb: []string{acquire, renew, release}[r.IntN(3)], Name: name, Owner: fmt.Sprint("owner", r.IntN(3)),
		Version: m.Held[name].Version, Fence: m.Held[name].Fence,
	})
}

// fencesDiffer says that no two locks have one fencing number, and that none is from the future.
func fencesDiffer(m *locks) error {
	fences := map[uint64]bool{}
	for _, l := range m.Held {
		if l.Fence > 0 && l.Fence <= l.Version && l.Version <= m.Changes {
			fences[l.Fence] = true
		}
	}
	if len(fences) < len(m.Held) {
		return fmt.Errorf("%v after %d changes: expected different fences up to that", m.Held, m.Changes)
	}
	return nil
}
