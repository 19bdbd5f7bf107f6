//go:build long

package ordered_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
)

var seeds = flag.Uint64("seeds", 8, "how many seeds TestTimelyUnderRandomCuts plays")

func TestTimelyUnderRandomCuts(t *testing.T) {
	var corrected atomic.Int64
	for seed := range *seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			play(t, []string{"lan", "wan"}[seed%2], func(s *site) {
				var over atomic.Bool
				var clients sync.WaitGroup
				for client := range uint64(9) {
					r := rand.New(rand.NewPCG(seed, client+1))
					clients.Go(func() {
						for n := 0; !over.Load(); n++ {
							if s.changeOrCorrect(r, fmt.Sprint(client, "-", n)) {
								corrected.Add(1)
							}
							<-time.After(time.Duration(r.Int64N(int64(300 * time.Millisecond))))
						}
					})
				}
				s.cutAtRandom(rand.New(rand.NewPCG(seed, 0)))
				over.Store(true)
				clients.Wait()
				words := strings.Fields(s.must(s.leader, keep("shared")))
				seen := map[string]bool{}
				for _, word := range words {
					require.False(s.t, seen[word], "KE3 Once: the change %s was applied twice", word)
					seen[word] = true
				}
			})
		})
	}
	t.Logf("%d changes have timed out, and were corrected", corrected.Load())
	require.Positive(t, corrected.Load())
}

// cutAtRandom cuts one process after the other off, in one direction or both.
func (s *site) cutAtRandom(r *rand.Rand) {
	for range 5 {
		<-time.After(time.Duration(r.Int64N(int64(4 * time.Second))))
		p, way := s.Processes()[r.IntN(3)], r.IntN(3)
		for _, q := range s.others(p) {
			if way != 0 {
				s.Cut(p, q)
			}
			if way != 1 {
				s.Cut(q, p)
			}
		}
		<-time.After(time.Duration(r.Int64N(int64(8 * time.Second))))
		s.Heal()
	}
}

// changeOrCorrect changes a new key. If that times out, it corrects the key at another process, and checks
// that the correction stands. Changes of the key "shared" have conflicts, and share their commands.
func (s *site) changeOrCorrect(r *rand.Rand, key string) (corrected bool) {
	sender := s.Processes()[r.IntN(3)]
	change := []kv.Step{set(key, "late"), add("late", key), add(key, key, "shared")}[r.IntN(3)]
	correction := []kv.Step{set(key, "right"), keep(key)}[r.IntN(2)]
	within := []time.Duration{timeout / 4, timeout, 3 * timeout}[r.IntN(3)]
	if _, err := s.try(sender, within, change); err == nil {
		return false
	}
	right := s.must(s.others(sender)[r.IntN(2)], correction)
	assert.Equal(s.t, right, s.must(sender, keep(key)), "KO2 Timely, at the key %s", key)
	return true
}

// A follower with a slow uplink gets 50 SETs a second of one key, and is cut off once. A caller may wait for
// the command in flight, and then for its own. So with 1 s only those can succeed that have waited briefly.
func TestAPopularKeyBehindASlowUplink(t *testing.T) {
	const before, counted = 500, 500
	for uplink, least := range map[time.Duration]int64{
		75 * time.Millisecond: counted, 700 * time.Millisecond: counted, time.Second: counted * 55 / 100,
	} {
		play(t, "wan", func(s *site) {
			s.Delay(s.far, s.leader, uplink)
			s.Delay(s.far, s.near, uplink)
			time.AfterFunc(2*time.Second, func() { s.Isolate(s.far) })
			time.AfterFunc(5*time.Second, s.Heal)
			var clients sync.WaitGroup
			var done atomic.Int64
			for i := range before + counted {
				clients.Go(func() { s.must(s.leader, set(fmt.Sprint(i), "x")) })
				clients.Go(func() {
					if _, err := s.try(s.far, timeout, set("popular", "x")); err == nil && i >= before {
						done.Add(1)
					}
				})
				<-time.After(20 * time.Millisecond)
			}
			clients.Wait()
			assert.GreaterOrEqual(s.t, done.Load(), least, "with an uplink of %v", uplink)
		})
	}
}
