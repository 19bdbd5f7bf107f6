//go:build long

package command

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
)

// kvCall is what a client did at a key: append a token, or read.
type kvCall struct{ key, token string }

// kvAnswer is what it got. A call of which nothing is known may take effect at any time, or never.
type kvAnswer struct {
	known  bool
	length int64
	value  string
}

// kvModel is values that grow, each key by itself.
func kvModel() porcupine.Model {
	return porcupine.Model{
		Partition: func(all []porcupine.Operation) [][]porcupine.Operation {
			byKey := map[string][]porcupine.Operation{}
			for _, o := range all {
				key := o.Input.(kvCall).key
				byKey[key] = append(byKey[key], o)
			}
			var parts [][]porcupine.Operation
			for _, part := range byKey {
				parts = append(parts, part)
			}
			return parts
		},
		Init: func() any { return "" },
		Step: func(state, input, output any) (bool, any) {
			value, call, answer := state.(string), input.(kvCall), output.(kvAnswer)
			if call.token == "" {
				return answer.value == value, value
			}
			value += call.token
			return !answer.known || answer.length == int64(len(value)), value
		},
	}
}

// kvLoad is clients that append and read, and what they saw.
type kvLoad struct {
	begun time.Time
	stop  context.CancelFunc
	ended sync.WaitGroup
	acked atomic.Int64

	mu      sync.Mutex
	history []porcupine.Operation
	changed chan struct{} // Has an element when something was acknowledged.
}

const kvKeys = 200

// load begins to use processes, with so many clients. Each goes to another process when its own does
// not answer.
func (p *kvProcesses) load(clients int, processes ...int) *kvLoad {
	ctx, stop := context.WithCancel(p.t.Context())
	l := &kvLoad{begun: time.Now(), stop: stop, changed: make(chan struct{}, 1)}
	p.t.Cleanup(func() {
		stop()
		l.ended.Wait()
	})
	var at []*redis.Client
	for _, id := range processes {
		client := redisClient(p.redis[id-1])
		p.t.Cleanup(func() { _ = client.Close() }) // Nothing is left to be done with it.
		at = append(at, client)
	}
	for id := range clients {
		l.ended.Go(func() {
			for n := 0; ctx.Err() == nil; n++ {
				if !l.call(ctx, id, n, at[(id+n/50)%len(at)]) {
					id++
				}
			}
		})
	}
	return l
}

// call makes one call, and says whether the process was there.
func (l *kvLoad) call(ctx context.Context, id, n int, at *redis.Client) (there bool) {
	call := kvCall{key: fmt.Sprint("k", rand.IntN(kvKeys))}
	o := porcupine.Operation{ClientId: id, Call: int64(time.Since(l.begun))}
	var answer kvAnswer
	var err error
	if rand.IntN(3) == 0 {
		answer.value, err = at.Get(ctx, call.key).Result()
		if errors.Is(err, redis.Nil) {
			err = nil
		}
	} else {
		call.token = fmt.Sprintf("%d.%d,", id, n)
		answer.length, err = at.Append(ctx, call.key, call.token).Result()
	}
	o.Input, o.Return = call, int64(time.Since(l.begun))
	dial, isNet := errors.AsType[*net.OpError](err)
	switch {
	case err == nil:
		answer.known = true
	case isNet && dial.Op == "dial" || call.token == "":
		return false // It was never asked, or it does not matter.
	default:
		o.Return = int64(time.Hour)
	}
	o.Output = answer
	l.mu.Lock()
	l.history = append(l.history, o)
	l.mu.Unlock()
	if err == nil {
		l.acked.Add(1)
		select {
		case l.changed <- struct{}{}:
		default:
		}
	}
	return err == nil
}

// more waits until so much more was acknowledged.
func (l *kvLoad) more(t *testing.T, n int64) {
	t.Helper()
	for until := l.acked.Load() + n; l.acked.Load() < until; {
		select {
		case <-l.changed:
		case <-time.After(time.Minute):
			require.Fail(t, "nothing is acknowledged any more")
		}
	}
}

// check ends the load, reads everything at processes, and checks that it is linearizable and that
// nothing was lost.
func (l *kvLoad) check(p *kvProcesses, processes ...int) {
	p.t.Helper()
	l.stop()
	l.ended.Wait()
	for _, id := range processes {
		client := redisClient(p.redis[id-1])
		for k := range kvKeys {
			key := fmt.Sprint("k", k)
			o := porcupine.Operation{
				ClientId: 1000 + id, Input: kvCall{key: key}, Call: int64(time.Since(l.begun)),
			}
			value, err := client.Get(p.t.Context(), key).Result()
			if !errors.Is(err, redis.Nil) { // Nobody has chosen the key, or its value is lost.
				require.NoError(p.t, err)
			}
			o.Output, o.Return = kvAnswer{known: true, value: value}, int64(time.Since(l.begun))
			l.history = append(l.history, o)
		}
		require.NoError(p.t, client.Close())
	}
	result := porcupine.CheckOperationsTimeout(kvModel(), l.history, time.Minute)
	require.Equal(p.t, porcupine.Ok, result, "%d operations", len(l.history))
}

// TestKVCrashes kills processes under load, one after the other and then all, and checks what the
// clients saw, and that nothing is lost.
func TestKVCrashes(t *testing.T) {
	p := startKV(t, 3)
	l := p.load(9, 1, 2, 3)
	for range 2 {
		for id := 1; id <= 3; id++ {
			l.more(t, 200)
			p.kill(id)
			l.more(t, 200)
			p.start(id)
		}
	}
	for id := 1; id <= 3; id++ {
		p.kill(id)
	}
	for id := 1; id <= 3; id++ {
		p.start(id)
	}
	l.more(t, 200)
	l.check(p, 1, 2, 3)
}

// TestKVMembers grows and shrinks a cluster under load, with a process killed in each step.
func TestKVMembers(t *testing.T) {
	p := startKV(t, 5)
	l := p.load(6, 1, 2)
	step := func(down int, args ...string) {
		t.Helper()
		l.more(t, 100)
		p.kill(down)
		p.members(append(args, "--to", p.redis[0])...)
		l.more(t, 100)
		p.start(down)
	}
	p.start(4)
	step(3, "add", "4="+p.links[3])
	p.start(5)
	step(2, "add", "5="+p.links[4])
	step(4, "remove", "3")
	p.kill(3)
	step(5, "remove", "2")
	assert.Contains(t, p.members("list", "--to", p.redis[3]), "member")
	l.check(p, 1, 4, 5)

	for id := range 5 { // A restart finds all who are members now.
		p.kill(id + 1)
	}
	for _, id := range []int{1, 4, 5} {
		p.start(id)
	}
	client := redisClient(p.redis[4])
	defer client.Close()
	for k := range kvKeys {
		require.NoError(t, client.Append(t.Context(), fmt.Sprint("k", k), "x").Err())
	}
}

// TestKVProposers uses a process that is only a proposer, under load. The process is killed and replaced by
// another one. Then a member stops being a proposer.
func TestKVProposers(t *testing.T) {
	p := startKV(t, 5)
	members := func(expected string, args ...string) {
		t.Helper()
		assert.Equal(t, expected+"\n", p.members(append(args, "--to", p.redis[0])...))
	}
	p.start(4)
	members("members: 1 2 3, only proposers: 4", "add", "--proposer", "4="+p.links[3])
	l := p.load(6, 1, 4)
	l.more(t, 300)
	assert.Equal(t, []string{"1 member", "2 member", "3 member", "4 proposer"}, p.parts(1))
	p.kill(4) // No quorum waits for it.
	l.more(t, 100)
	p.start(5)
	p.kill(2) // A majority of the acceptors is enough.
	members("members: 1 2 3, only proposers: 4 5", "add", "--proposer", "5="+p.links[4])
	p.start(2)
	members("members: 1 2 3, only proposers: 5", "remove", "4")
	members("members: 1 2, only acceptors: 3, only proposers: 5", "remove", "--proposer", "3")
	assert.ErrorContains(t, p.set(3), "p3 is not a member")
	p.kill(2) // The copies of 3, which serves nobody, are needed.
	l.more(t, 100)
	p.start(2)
	members("members: 1 2 3, only proposers: 5", "add", "3="+p.links[2])
	l.more(t, 100)
	p.kill(1)
	p.kill(5)
	p.start(1)
	p.start(5)
	l.check(p, 1, 2, 3, 5)
	p.start(4)
	assert.ErrorContains(t, p.set(4), "p4 is not a member")
	members("members: 1 2 3 5", "add", "5="+p.links[4]) // From a proposer to a member.
	p.kill(2)
	require.NoError(t, p.set(5))
}

// parts are the processes, each with its part, as one of them lists them.
func (p *kvProcesses) parts(at int) (parts []string) {
	p.t.Helper()
	for line := range strings.SplitSeq(p.members("list", "--to", p.redis[at-1]), "\n") {
		if f := strings.Fields(line); len(f) == 4 {
			parts = append(parts, f[0]+" "+f[2])
		}
	}
	return parts
}

// set sets a key at a process.
func (p *kvProcesses) set(at int) error {
	client := redisClient(p.redis[at-1])
	defer client.Close()
	return client.Set(p.t.Context(), "a key", "v", 0).Err()
}

// TestKVLostDirectory has a process come back with an empty directory. It is refused, says why, and
// ends; then it is replaced.
func TestKVLostDirectory(t *testing.T) {
	p := startKV(t, 4)
	l := p.load(6, 1, 2, 3)
	l.more(t, 200)
	p.kill(3)
	require.NoError(t, os.RemoveAll(filepath.Join(p.dir, "3")))
	r := paxon(t, "", "kv", "node", "--config", p.config(3))
	assert.Equal(t, shell.StatusFailure, r.status)
	assert.Contains(t, r.stderr, "p3 has come with the directory")
	assert.Contains(t, r.stderr, "paxon kv members replace 3 ID=HOST:PORT")
	l.more(t, 200)
	p.start(4)
	assert.Equal(t, "members: 1 2 4\n", p.members("replace", "3", "4="+p.links[3], "--to", p.redis[0]))
	p.kill(2)
	l.more(t, 200)
	p.start(2)
	l.check(p, 1, 2, 4)
}

// redisClient is a client of one process, which does not retry.
func redisClient(address string) *redis.Client {
	return redis.NewClient(&redis.Options{
		Addr: address, Protocol: 2, DisableIdentity: true, MaxRetries: -1,
		DialerRetries: 1, ReadTimeout: 12 * time.Second,
	})
}
