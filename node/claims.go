package node

import (
	"math/rand/v2"

	"github.com/zeebo/xxh3"

	"paxon/internal/claims"
	"paxon/register"
	"paxon/tob"
)

const (
	// lookupBytes is how much of the history the lookup of a retry reads at a time, or one batch if that is
	// larger.
	lookupBytes = 64 << 10
	// mostLookups is for how many clients the history is searched at a time. The messages of the others keep
	// their room while they wait.
	mostLookups = 4
)

// newClaims returns what compares the payloads of named clients with the delivered ones.
func (n *Node) newClaims() *claims.Claims {
	seed := rand.Uint64()
	turns := make(chan struct{}, mostLookups)
	return claims.New(claims.Host{
		Digest:       func(payload []byte) uint64 { return xxh3.HashSeed(payload, seed) },
		Last:         func(c tob.Client) tob.ClientState { return n.loop.parts.TOB().Last(c) },
		KeepsHistory: n.KeepsHistory,
		Read:         n.sharedBatches,
		Beside: func(work, done func()) {
			n.watcher.Go(func() {
				turns <- struct{}{}
				work()
				<-turns
				if n.Err() == nil { // Otherwise the work could not read, and its result is void.
					n.inbox.post(done)
				}
			})
		},
	})
}

// sharedBatches returns a few batches that must not be changed, or none if they cannot be read.
func (n *Node) sharedBatches(from register.Instance) []register.Value {
	n.reading.RLock()
	defer n.reading.RUnlock()
	if n.Err() != nil {
		return nil
	}
	batches, err := n.storage.History.ReadAt(from, lookupBytes)
	if first, _ := n.Bounds(); from >= first {
		_ = n.unreadable(from, err) // It notes the damage.
	}
	return batches
}
