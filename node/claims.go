package node

import (
	"context"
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
	// mostLookups is for how many clients the history is searched at a time.
	mostLookups = 4
	// roomlessClaims is how many retries may wait for their lookups without any room: those of two full
	// streams. Further ones keep their room, which bounds them.
	roomlessClaims = 1 << 17
)

type abandonKey struct{}

// Abandonable returns a context for Submit, SubmitSigned and SubmitAllAs, which says that the caller awaits
// outcomes only until ctx ends. The messages may still be delivered after that, but done need not be called.
// The process then stops searching its history for messages that were sent again. A server should pass the
// context of its request so.
func Abandonable(ctx context.Context) context.Context {
	return context.WithValue(ctx, abandonKey{}, ctx)
}

// goneOf returns what reports that the caller of a submission has left, or nil if it never leaves.
func goneOf(ctx context.Context, blocking bool) func() bool {
	awaited, _ := ctx.Value(abandonKey{}).(context.Context)
	if blocking {
		awaited = ctx
	}
	if awaited == nil {
		return nil
	}
	return func() bool { return awaited.Err() != nil }
}

// yieldRoom takes the room of a submission of which the broadcast holds no message. A lookup needs only
// their digests, and must not keep other senders waiting.
func (l *broadcasts) yieldRoom(s *submission) {
	if l.claims.Waiting() <= roomlessClaims {
		l.done += s.room
		s.room = 0
	}
}

// newClaims returns what compares the payloads of named clients with the delivered ones.
func (n *Node) newClaims() *claims.Claims {
	seed := rand.Uint64()
	turns := make(chan struct{}, mostLookups)
	return claims.New(claims.Host{
		Digest:       func(payload []byte) uint64 { return xxh3.HashSeed(payload, seed) },
		Last:         func(c tob.Client) tob.ClientState { return n.loop.parts.TOB().Last(c) },
		Next:         func() register.Instance { return n.loop.parts.TOB().Next() },
		KeepsHistory: n.KeepsHistory,
		Read:         n.sharedBatches,
		Beside: func(work, done func()) {
			n.host.Go(func() {
				turns <- struct{}{}
				work()
				<-turns
				if n.Err() == nil { // Otherwise the work could not read, and its result is void.
					n.inbox.Post(done)
				}
			})
		},
	})
}

// sharedBatches returns a few batches that must not be changed, or none if they cannot be read.
func (n *Node) sharedBatches(from register.Instance) []register.Value {
	n.host.Reading.RLock()
	defer n.host.Reading.RUnlock()
	if n.Err() != nil {
		return nil
	}
	batches, err := n.host.Storage.History.ReadAt(from, lookupBytes)
	if first, _ := n.Bounds(); from >= first {
		_ = n.unreadable(from, err) // It notes the damage.
	}
	return batches
}
