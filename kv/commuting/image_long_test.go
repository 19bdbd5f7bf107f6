//go:build long

package commuting

import (
	"context"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons/generalized"
)

// TestOnceAcrossImages has all processes append unique words to one key, while one after the other is away
// for longer than the history lasts. No word may come twice, and no acknowledged one may be missing.
func TestOnceAcrossImages(t *testing.T) {
	for seed, recovery := range []generalized.Recovery{
		generalized.TwoRoundTrips, generalized.Centered, generalized.Unique,
	} {
		synctest.Test(t, func(t *testing.T) {
			r, random := (&rig{t: t}).start(recovery), rand.New(rand.NewPCG(uint64(seed), 0))
			ctx, stop := context.WithCancel(t.Context())
			var clients sync.WaitGroup
			defer clients.Wait()
			defer stop()
			var acknowledged [4][]string
			for _, p := range r.Processes() {
				clients.Go(func() { acknowledged[p] = r.appendWords(ctx, p) })
			}
			for round := range 6 {
				away := process.ID(1 + random.IntN(3))
				before := r.status(away).Fetched
				r.deafen(away)
				if r.Isolate(away); round%2 == 1 {
					r.PowerFailure(away)
				}
				r.fill(away%3+1, 60)
				if r.Heal(); round%2 == 1 {
					r.Start(away)
					before = 0
				}
				require.EqualValues(t, 60*(round+1), r.read(away, "filler").Version)
				r.fetches(away, before)
				<-time.After(time.Second)
			}
			stop()
			clients.Wait()
			<-time.After(time.Second)
			final := r.read(1, "words")
			counts := map[string]int{}
			for word := range strings.FieldsSeq(string(final.Value)) {
				counts[word]++
				require.Equal(t, 1, counts[word], word)
			}
			for _, p := range r.Processes() {
				require.Equal(t, final, r.read(p, "words"))
				require.NotEmpty(t, acknowledged[p])
				for _, word := range acknowledged[p] {
					require.Equal(t, 1, counts[word], word)
				}
			}
		})
	}
}
