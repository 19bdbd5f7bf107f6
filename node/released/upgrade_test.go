//go:build upgrade

package released_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/child"
	"paxon/internal/ports"
	"paxon/internal/wait"
	"paxon/tob"
)

const (
	// guard bounds the waits of the test. It is reached only if something is broken.
	guard = 2 * time.Minute
	// perStep is how many more calls each running process must acknowledge before the next step.
	perStep = 100
	// callers is the number of clients at each process.
	callers = 3
)

// TestUpgrade replaces an earlier build by this one, one process at a time and under load. It needs git, and
// a clone with its history. The commits are one for each form of the greeting, and every release.
func TestUpgrade(t *testing.T) {
	today := build(t, "../..")
	logging.Disable() // The client of Redis logs each dial of a process that is down.
	for _, commit := range []string{"bdddd68", "9a53b85", "3c37db8e"} {
		t.Run(commit, func(t *testing.T) {
			// It compiles faster with these flags.
			earlier := build(t, checkOut(t, commit), "-gcflags=paxon/...=-N -l -dwarf=false")
			t.Run("broadcast", func(t *testing.T) { upgrade(t, earlier, today, broadcasts()) })
			t.Run("store", func(t *testing.T) { upgrade(t, earlier, today, store()) })
			if commit == "bdddd68" || commit == "9a53b85" {
				return // These have no other engine, and no shared memory.
			}
			ordered := store().with("engine: ordered")
			t.Run("ordered", func(t *testing.T) { upgrade(t, earlier, today, ordered) })
			for _, variant := range []string{"grant", "table"} {
				t.Run(variant, func(t *testing.T) { upgrade(t, earlier, today, inMemory(t, variant)) })
			}
		})
	}
}

func run(t *testing.T, dir, name string, args ...string) {
	t.Helper()
	out, err := child.Command(t.Context(), dir, name, args...).CombinedOutput()
	require.NoError(t, err, "%s %s:\n%s", name, args, out)
}

func checkOut(t *testing.T, commit string) (dir string) {
	t.Helper()
	dir, archive := t.TempDir(), filepath.Join(t.TempDir(), "source.tar")
	run(t, "../..", "git", "archive", "--output", archive, commit)
	run(t, dir, "tar", "-xf", archive)
	return dir
}

func build(t *testing.T, source string, flags ...string) (program string) {
	t.Helper()
	program = filepath.Join(t.TempDir(), "paxon")
	run(t, source, "go", slices.Concat([]string{"build", "-ldflags=-s", "-o", program}, flags,
		[]string{"./cmd/paxon"})...)
	return program
}

// service is what a cluster offers. Both kinds put tokens into an order, and tell the place of each.
type service struct {
	command []string
	key     string // That of the clients' address in the configuration.
	more    string // Further lines of the configuration.
	// prepare is a command of the earlier build that runs before the first start, with p1's configuration.
	prepare []string
	// caller returns a client's function to add a token. After an error it returns whether the same token may
	// be tried again.
	caller func(t *testing.T, address string) func(token string) (place string, again bool, err error)
	// read returns the tokens that a process has, by place. It has at least those that were acknowledged.
	read func(t *testing.T, address string, acknowledged map[string]string) map[string]string
}

func (s service) with(lines ...string) service {
	s.more = strings.Join(lines, "\n") + "\n"
	return s
}

// inMemory is a broadcast on segments that the earlier build has formatted. Segments never outlast a boot, so
// no archive can stand in for them.
func inMemory(t *testing.T, variant string) service {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "memory")
	s := broadcasts().with("variant: "+variant, fmt.Sprintf("memory: %q", dir))
	s.prepare = []string{"memory", "format"}
	return s
}

func broadcasts() service {
	open := func(t *testing.T, address string) *client.Client {
		t.Helper()
		c, err := client.New("http://" + address)
		require.NoError(t, err)
		t.Cleanup(c.Close)
		return c
	}
	return service{
		command: []string{"node"}, key: "api",
		caller: func(t *testing.T, address string) func(string) (string, bool, error) {
			t.Helper()
			c, m := open(t, address), tob.Broadcast{}
			return func(token string) (place string, again bool, err error) {
				if m.Sequence == 0 {
					if m.Client, err = c.NewClient(t.Context()); err != nil {
						return "", true, err
					}
				}
				if string(m.Payload) != token {
					m.Sequence, m.Payload = m.Sequence+1, []byte(token)
				}
				position, err := c.BroadcastAs(t.Context(), m)
				return fmt.Sprint(position), true, err
			}
		},
		read: func(t *testing.T, address string, acknowledged map[string]string) map[string]string {
			t.Helper()
			c, all := open(t, address), map[string]string{}
			ctx, cancel := context.WithTimeout(t.Context(), guard)
			defer cancel()
			_, err := c.Broadcast(ctx, []byte(address)) // It comes after all tokens.
			require.NoError(t, err)
			for d, err := range c.Deliveries(ctx, tob.Position{}, false) {
				require.NoError(t, err)
				all[fmt.Sprint(d.Position)] = string(d.Payload)
			}
			require.Greater(t, len(all), len(acknowledged))
			return all
		},
	}
}

// store appends each token to a key that all clients share for a while. The new length is its place.
func store() service {
	const tokenBytes, keyBytes = len("0-000000,"), len("0000")
	open := func(t *testing.T, address string) *redis.Client {
		t.Helper()
		c := redis.NewClient(&redis.Options{
			Addr: address, Protocol: 2, DisableIdentity: true, MaxRetries: -1, DialerRetries: 1,
			ReadTimeout: guard,
		})
		t.Cleanup(func() { assert.NoError(t, c.Close()) })
		return c
	}
	return service{
		command: []string{"kv", "node"}, key: "redis",
		caller: func(t *testing.T, address string) func(string) (string, bool, error) {
			t.Helper()
			c := open(t, address)
			return func(token string) (string, bool, error) {
				key := token[len("0-"):][:keyBytes]
				length, err := c.Append(t.Context(), key, token).Result()
				return fmt.Sprint(key, "@", length), false, err
			}
		},
		read: func(t *testing.T, address string, acknowledged map[string]string) map[string]string {
			t.Helper()
			c, all, seen := open(t, address), map[string]string{}, map[string]bool{}
			for place := range acknowledged {
				if key := place[:keyBytes]; !seen[key] {
					seen[key] = true
					value, err := c.Get(t.Context(), key).Result()
					require.NoError(t, err)
					for end := tokenBytes; end <= len(value); end += tokenBytes {
						all[fmt.Sprint(key, "@", end)] = value[end-tokenBytes : end]
					}
				}
			}
			return all
		},
	}
}

// trio is three real processes. Their index is their number − 1.
type trio struct {
	t       *testing.T
	service service
	dir     string
	clients []string // The addresses for clients.
	running [3]*exec.Cmd
}

func newTrio(t *testing.T, s service) *trio {
	t.Helper()
	addresses, err := ports.Free(6)
	require.NoError(t, err)
	c := &trio{t: t, service: s, dir: t.TempDir(), clients: addresses[3:]}
	for i := range 3 {
		text := fmt.Sprintf("cluster: upgrade\nprocess: %d\ndir: %q\n%s: %s\npeers: {1: %q, 2: %q, 3: %q}\n",
			i+1, c.file(i, ""), s.key, c.clients[i], addresses[0], addresses[1], addresses[2])
		require.NoError(t, os.WriteFile(c.file(i, ".yaml"), []byte(text+s.more), 0o600))
	}
	t.Cleanup(func() {
		for i := range 3 {
			c.stop(i, syscall.SIGKILL)
			if t.Failed() {
				t.Logf("the log of p%d:\n%s", i+1, c.log(i))
			}
		}
	})
	return c
}

func (c *trio) file(i int, extension string) string {
	return filepath.Join(c.dir, fmt.Sprint("p", i+1, extension))
}

func (c *trio) log(i int) string {
	text, _ := os.ReadFile(c.file(i, ".log")) // There is none before the first start.
	return string(text)
}

func (c *trio) start(i int, program string) {
	log, err := os.OpenFile(c.file(i, ".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	require.NoError(c.t, err)
	p := exec.Command(program, slices.Concat(c.service.command, []string{"--config", c.file(i, ".yaml")})...)
	p.Stderr = log
	require.NoError(c.t, p.Start())
	c.running[i] = p
	require.NoError(c.t, log.Close())
}

func (c *trio) stop(i int, by syscall.Signal) {
	if p := c.running[i]; p != nil {
		c.running[i] = nil
		assert.NoError(c.t, p.Process.Signal(by))
		if err := p.Wait(); by == syscall.SIGTERM {
			assert.NoError(c.t, err)
		}
	}
}

// load is clients that add tokens without a pause. Each stays with its process.
type load struct {
	answered [3]atomic.Int64 // By process.
	ending   atomic.Bool
	running  sync.WaitGroup

	mu           sync.Mutex
	acknowledged map[string]string // Tokens by place.
}

func (l *load) call(t *testing.T, i, name int, add func(string) (string, bool, error)) {
	t.Helper()
	for n := 0; !l.ending.Load(); {
		token := fmt.Sprintf("%d-%06d,", name, n)
		place, again, err := add(token)
		if err == nil || !again {
			n++
		}
		if err != nil {
			if wait.For(t.Context(), 10*time.Millisecond) != nil {
				return
			}
			continue
		}
		l.mu.Lock()
		assert.Empty(t, l.acknowledged[place], "two tokens have the place %s", place)
		l.acknowledged[place] = token
		l.mu.Unlock()
		l.answered[i].Add(1)
	}
}

// progress waits until each running process has acknowledged more tokens.
func (l *load) progress(c *trio, step string) {
	for i, p := range c.running {
		if goal := l.answered[i].Load() + perStep; p != nil {
			require.Eventually(c.t, func() bool { return l.answered[i].Load() >= goal },
				guard, time.Millisecond, "p%d does not serve after this step: %s", i+1, step)
		}
	}
}

// upgrade begins with p2, so that each build dials the other one. While p1 is down, every quorum has both.
func upgrade(t *testing.T, earlier, today string, s service) {
	t.Helper()
	c, l := newTrio(t, s), &load{acknowledged: map[string]string{}}
	t.Cleanup(l.running.Wait)
	if s.prepare != nil {
		run(t, c.dir, earlier, slices.Concat(s.prepare, []string{"--config", c.file(0, ".yaml")})...)
	}
	for i := range 3 {
		c.start(i, earlier)
		for k := range callers {
			add := s.caller(t, c.clients[i])
			l.running.Go(func() { l.call(t, i, i*callers+k, add) })
		}
	}
	l.progress(c, "all run the earlier build")
	for _, step := range []struct {
		i  int
		by syscall.Signal
	}{{1, syscall.SIGTERM}, {0, syscall.SIGKILL}, {2, syscall.SIGTERM}} {
		c.stop(step.i, step.by)
		l.progress(c, fmt.Sprintf("p%d is down", step.i+1))
		c.start(step.i, today)
		l.progress(c, fmt.Sprintf("p%d is upgraded", step.i+1))
	}
	l.ending.Store(true)
	l.running.Wait()

	for i, address := range c.clients {
		all, once := s.read(t, address, l.acknowledged), map[string]bool{}
		for place, token := range l.acknowledged {
			require.Equal(t, token, all[place], "at %s of p%d", place, i+1)
		}
		for _, token := range all {
			require.False(t, once[token], "p%d has %s twice", i+1, token)
			once[token] = true
		}
		for _, trouble := range []string{"refused a process", "refused by", "its data is invalid"} {
			require.False(t, strings.Contains(c.log(i), trouble), "the log of p%d has %q", i+1, trouble)
		}
	}
	t.Logf("%d acknowledged tokens are at their places at all processes, once", len(l.acknowledged))
}
