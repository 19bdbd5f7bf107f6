//go:build long

package torture

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/builds"
	"paxon/internal/ports"
	"paxon/process"
)

var (
	storeProgram = flag.String("paxon", "", "the program of TestTheStoreIsTimely, in place of this tree's")
	storeSeed    = flag.Uint64("seed", 1, "the seed of TestTheStoreIsTimely")
	storeCuts    = flag.Int("cuts", 8, "how many cuts TestTheStoreIsTimely makes")
)

// storeTimeout is the commandTimeout of the store. It is short, so that cuts can be.
const storeTimeout = 300 * time.Millisecond

// undoing is commands on the key K: one that prepares it, a change, the correction of that, and a read.
type undoing struct{ before, change, correction, read string }

var undoings = []undoing{
	{"SET K new", "SET K paid", "SET K shipped", "GET K"},
	{"DEL K", "SET K ann", "DEL K", "GET K"},
	{"DEL K", "MSET K ann K-too ann", "DEL K", "GET K"},
	{"DEL K", "SET K token NX", "DELIFEQ K token", "GET K"},
	{"SET K paid", "EXPIRE K 1000", "PERSIST K", "TTL K"},
	{"HSET K name ann", "HSET K admin yes", "HDEL K admin", "HGET K admin"},
	{"ZADD K 1 other", "ZADD K 2 job", "ZREM K job", "ZSCORE K job"},
	{"ZADD K 1 ann", "ZADD K 9 ann", "ZADD K 1 ann", "ZSCORE K ann"},
}

// TestTheStoreIsTimely checks KO2 of package kv/ordered on real processes. At each cut, a random process gets
// changes that time out. Each is corrected at once at another process, and must not come back. Every fourth
// cut has only a FLUSHALL of an empty store as its correction, because any other would shield it.
func TestTheStoreIsTimely(t *testing.T) {
	s, r := startStore(t), rand.New(rand.NewPCG(*storeSeed, 0))
	var corrected atomic.Int64
	for cut := range *storeCuts {
		cases := undoings
		if cut%4 == 3 {
			cases = []undoing{{"FLUSHALL", "SET K ann", "FLUSHALL", "GET K"}}
		}
		cases = cases[r.IntN(len(cases)):]
		key := func(i int) string { return fmt.Sprint(cut, "-", i) }
		order := r.Perm(len(s.clients))
		sender, corrector := order[0], order[1]
		for i, c := range cases {
			s.must(sender, c.before, key(i))
		}
		mend := s.cutOff(r, sender)
		right := make([]any, len(cases))
		var clients sync.WaitGroup
		for i, c := range cases {
			clients.Go(func() {
				_, err := s.send(sender, c.change, key(i))
				if err != nil && strings.HasPrefix(err.Error(), "UNKNOWN") {
					corrected.Add(1)
				}
				s.must(corrector, c.correction, key(i))
				right[i] = s.must(corrector, c.read, key(i))
			})
		}
		clients.Wait()
		<-time.After(time.Duration(r.Int64N(int64(time.Second))))
		mend()
		s.must(sender, "DEL K", "last") // It follows all earlier commands of that process.
		for i, c := range cases {
			assert.Equal(t, right[i], s.must(sender, c.read, key(i)),
				"KO2 Timely, -seed %d: %q has overwritten %q", *storeSeed, c.change, c.correction)
		}
	}
	t.Logf("%d changes have timed out, and were corrected", corrected.Load())
	require.Positive(t, corrected.Load())
}

// store is three processes of the engine ordered, whose links lead through proxies. An index is a number − 1.
type store struct {
	t       *testing.T
	network *Proxies
	clients []string // The addresses.
}

func startStore(t *testing.T) *store {
	t.Helper()
	program, dir := *storeProgram, t.TempDir()
	if program == "" {
		program = builds.Today(t, "./cmd/paxon")
	}
	addresses, err := ports.Free(6)
	require.NoError(t, err)
	s, links := &store{t, NewProxies(), addresses[:3]}, addresses[3:]
	t.Cleanup(s.network.Close)
	for i := range links {
		var peers []string
		for k, address := range links {
			if k != i {
				address, err = s.network.Add(process.ID(i+1), process.ID(k+1), address)
				require.NoError(t, err)
			}
			peers = append(peers, fmt.Sprintf("%d: %q", k+1, address))
		}
		file := filepath.Join(dir, fmt.Sprint(i+1))
		config := fmt.Sprintf("cluster: timely\nprocess: %d\ndir: %q\nredis: %s\npeers: {%s}\n"+
			"engine: ordered\nautoInit: true\ncommandTimeout: %v\n",
			i+1, file, s.clients[i], strings.Join(peers, ", "), storeTimeout)
		require.NoError(t, os.WriteFile(file+".yaml", []byte(config), 0o600))
		var log strings.Builder
		p := exec.CommandContext(t.Context(), program, "kv", "node", "--config", file+".yaml")
		p.Stderr = &log
		require.NoError(t, p.Start())
		t.Cleanup(func() {
			_ = p.Wait() // The end of the test's context has killed it.
			if t.Failed() {
				t.Logf("the log of p%d:\n%s", i+1, &log)
			}
		})
	}
	for i := range links {
		require.Eventually(t, func() bool {
			info, _ := redis.String(s.send(i, "INFO ordered", ""))
			return strings.Contains(info, "machine_version:1")
		}, time.Minute, 10*time.Millisecond)
	}
	return s
}

// cutOff drops or holds what a process sends, and perhaps what it receives.
func (s *store) cutOff(r *rand.Rand, i int) (mend func()) {
	var mends []func() error
	cut := func(from, to int, hold bool) {
		one, err := s.network.Cut(process.ID(from+1), process.ID(to+1), hold)
		require.NoError(s.t, err)
		mends = append(mends, one)
	}
	hold, both := r.IntN(2) == 0, r.IntN(2) == 0
	for k := range s.clients {
		if k != i {
			cut(i, k, hold)
		}
		if k != i && both {
			cut(k, i, hold)
		}
	}
	return func() {
		for _, one := range mends {
			require.NoError(s.t, one())
		}
	}
}

func (s *store) send(i int, line, key string) (any, error) {
	c, err := redis.DialContext(s.t.Context(), "tcp", s.clients[i])
	if err != nil {
		return nil, err
	}
	defer c.Close()
	words := strings.Fields(strings.ReplaceAll(line, " K", " "+key))
	return c.Do(words[0], redis.Args{}.AddFlat(words[1:])...)
}

// must sends a command until it has an answer, as it has once a leader is known.
func (s *store) must(i int, line, key string) (answer any) {
	assert.EventuallyWithT(s.t, func(t *assert.CollectT) {
		var err error
		answer, err = s.send(i, line, key)
		assert.NoError(t, err, "%s at p%d", line, i+1)
	}, time.Minute, 10*time.Millisecond)
	return answer
}
