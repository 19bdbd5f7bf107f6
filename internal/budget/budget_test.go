package budget

import (
	"context"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestSharesOfAnyOrderEnd would end in the deadlock of synctest if shares could wait for each other.
func TestSharesOfAnyOrderEnd(t *testing.T) {
	const total = 100
	for seed := range uint64(100) {
		synctest.Test(t, func(t *testing.T) {
			b := New(total)
			var all sync.WaitGroup
			for i := range uint64(20) {
				all.Go(func() {
					random, ctx := rand.New(rand.NewPCG(seed, i)), t.Context()
					if i%4 == 0 {
						var cancel context.CancelFunc
						ctx, cancel = context.WithTimeout(ctx, time.Duration(random.IntN(500)))
						defer cancel()
					}
					s := b.Share(1 + random.IntN(total))
					defer s.Release()
					for s.held < s.most && s.Grow(ctx, min(s.held+1+random.IntN(20), s.most)) {
						assert.GreaterOrEqual(t, b.Free(), 0)
						<-time.After(time.Duration(random.IntN(50))) // By the clock of the bubble.
					}
				})
			}
			all.Wait()
			assert.Equal(t, total, b.free)
		})
	}
}

func TestShortPayloadsDoNotStarveALongOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := New(10)
		first, long, short := b.Share(1), b.Share(10), b.Share(1)
		require.True(t, first.Grow(t.Context(), 1))
		go long.Grow(t.Context(), 10)
		synctest.Wait()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		assert.False(t, short.Grow(ctx, 1))
		first.Release()
		assert.Equal(t, 10, long.held)
	})
}

func TestAForfeitedShareGoesToTheNewestStep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, granted := New(2), make(chan int)
		shares := []Share{b.Share(2), b.Share(2), b.Share(2), b.Share(2)}
		require.True(t, shares[0].TryGrow(1))
		require.False(t, shares[1].TryGrow(1), "all that it may need is not free")
		require.Empty(t, b.waiting)
		for i := 1; i < len(shares); i++ {
			go func() {
				shares[i].Grow(t.Context(), 2)
				granted <- i
			}()
			synctest.Wait()
		}
		require.NotEmpty(t, b.waiting)
		require.False(t, new(b.Share(1)).TryGrow(1), "it does not overtake")
		shares[0].Forfeit()
		for _, want := range []int{3, 1, 2} {
			require.Equal(t, want, <-granted)
			shares[want].Release()
		}
		require.Equal(t, 2, b.Free())
	})
}
