//go:build long && linux

package footprint

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/builds"
	"paxon/internal/harness/sweep"
	"paxon/internal/ports"
	"paxon/internal/tooling/child"
	"paxon/internal/tooling/launch"
)

var (
	stay     = flag.Duration("stay", time.Second, "how long the slow clients of the store stay")
	patience = flag.Duration("patience", 10*time.Second, "commandTimeout of the store")
)

// slowRequests are what the slow clients of a kind send in turn. None of them reads a whole answer.
func slowRequests() map[string][]string {
	value, lines := strings.Repeat("v", mib), strings.Repeat
	return map[string][]string{
		"readers":   {lines("GET long\r\n", 16)},
		"writers":   {"*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1048576\r\n" + value[1:]},
		"trickle":   {lines("GET long\r\n", 16), "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1048576\r\n" + value[1000:]},
		"pipelines": {"GET long\r\n" + lines("GET short\r\n", 500_000), lines("GET medium\r\n", 500_000)},
		"others": {
			"*60000\r\n$3\r\nDEL\r\n" + lines("$1\r\nk\r\n", 59_000),
			"EXISTS " + lines("k ", 30_000),
			"MULTI\r\n" + lines("SET k "+value[:1000]+"\r\n", 1000),
			lines("GET medium\r\n", 1000),
			"MGET" + lines(" long", 60) + "\r\n",
			"MULTI\r\n" + lines("GET long\r\n", 60) + "EXEC\r\n",
			lines("HGETALL hash\r\n", 16),
			lines("SETRANGE copied 1000000 x\r\n", 2),
		},
	}
}

// All clients use the first of three processes. The others have the same cap and the same bound.
// In CI, registers has readers and pipelines, and ordered has trickle and others-tls.
func TestSlowClientsOfTheStore(t *testing.T) {
	program, f := builds.Today(t, "./cmd/paxon"), ofStore(t)
	engines := []string{"registers", "ordered"}
	kinds := []string{"readers", "writers", "trickle", "pipelines", "others", "others-tls"}
	for turn, engine := range engines {
		for i, kind := range kinds {
			if !sweep.Takes(i+turn, 3) {
				continue
			}
			requests, withTLS := strings.CutSuffix(kind, "-tls")
			for text := range strings.SplitSeq(*counts, ",") {
				count, err := strconv.Atoi(text)
				require.NoError(t, err, "-clients")
				t.Run(fmt.Sprintf("%s/%s/%d", engine, kind, count), func(t *testing.T) {
					all := startStore(t, program, engine, withTLS)
					all[0].trickles = kind == "trickle"
					served := all[0].serveBeside(count, slowRequests()[requests])
					cost := map[bool]int{false: f.plain, true: f.secure}[withTLS]
					// The keys, and the log of ordered, have a few values of 1 MiB. The base covers them.
					bound := 2 * (f.base + count*cost + f.budgets)
					t.Logf("peaks of %d, %d and %d MiB, of at most %d; %s",
						all[0].peak()/mib, all[1].peak()/mib, all[2].peak()/mib, bound/mib, served)
					for _, p := range all {
						require.LessOrEqual(t, p.peak(), bound)
					}
				})
			}
		}
	}
}

func startStore(t *testing.T, program, engine string, withTLS bool) (all []*process) {
	t.Helper()
	dir := t.TempDir()
	at, err := ports.Free(6)
	require.NoError(t, err)
	out, err := child.Command(t.Context(), dir, program, "certs", "--cluster", "c", "1=127.0.0.1").Output()
	require.NoError(t, err, "%s", out)
	for id := 1; id <= 3; id++ {
		p := &process{t: t, address: at[2+id]}
		require.NoError(t, launch.Config{
			Cluster: "c", Process: id, Redis: p.address, Engine: engine, SplitCommands: engine != "ordered",
			Peers: map[int]string{1: at[0], 2: at[1], 3: at[2]}, AutoInit: true,
		}.Write(dir))
		c := child.Command(t.Context(), dir, program, "kv", "node", "--config", launch.Path(dir, id, ".yaml"))
		c.Env = append(os.Environ(), "GOGC=100", "GOMEMLIMIT=off", "PAXON_COMMAND_TIMEOUT="+patience.String())
		if withTLS {
			c.Env = append(c.Env, "PAXON_REDIS_TLS_CERT=certs/p1.crt", "PAXON_REDIS_TLS_KEY=certs/p1.key")
			ca, err := os.ReadFile(filepath.Join(dir, "certs", "ca.crt"))
			require.NoError(t, err)
			p.tls = &tls.Config{RootCAs: x509.NewCertPool(), ServerName: "127.0.0.1"}
			require.True(t, p.tls.RootCAs.AppendCertsFromPEM(ca))
		}
		enter := capped(t)
		require.NoError(t, c.Start())
		t.Cleanup(func() { _ = c.Wait() }) // The end of the test has killed it.
		p.pid, all = c.Process.Pid, append(all, p)
		enter(p.pid)
	}
	return all
}

// serveBeside connects the slow clients. Meanwhile a healthy client sets and gets a short value, and must get
// no error. A second one does so with 1 MiB, and must be served in the end. The result tells how they fared.
func (p *process) serveBeside(count int, requests []string) string {
	t, value := p.t, strings.Repeat("v", mib)
	healthy := redis.NewClient(&redis.Options{
		Addr: p.address, TLSConfig: p.tls, MaxRetries: -1, ReadTimeout: -1, DialTimeout: time.Minute,
	})
	defer healthy.Close()
	round := func(key, value string) error {
		if err := healthy.Set(t.Context(), key, value, 0).Err(); err != nil {
			return err
		}
		got, err := healthy.Get(t.Context(), key).Result()
		if err == nil && got != value {
			return fmt.Errorf("GET has answered %d other bytes", len(got))
		}
		return err
	}
	require.NoError(t, launch.Await(t.Context(), nil, func(context.Context) bool {
		return round("long", value) == nil
	}))
	require.NoError(t, round("medium", value[:5000]))
	var fields []any
	for i := range 20_000 {
		fields = append(fields, i, value[:40])
	}
	require.NoError(t, healthy.HSet(t.Context(), "hash", fields...).Err())

	ctx, cancel := context.WithCancel(t.Context())
	var slow sync.WaitGroup
	defer slow.Wait()
	defer cancel()
	connected, stayed, ended := make(chan error, 1), make(chan struct{}), make(chan error, 1)
	slow.Go(func() {
		var err error
		parts := make([][][]byte, len(requests))
		for i, text := range requests {
			parts[i] = [][]byte{[]byte(text[:1]), []byte(text[1:])}
		}
		for i := 0; i < count && err == nil; i++ {
			err = p.connect(ctx, &slow, parts[i%len(parts)])
		}
		connected <- err
		time.AfterFunc(*stay, func() { close(stayed) })
	})
	var rounds, refused int
	slow.Go(func() {
		for last := false; ctx.Err() == nil; rounds++ {
			select {
			case <-stayed:
				last = true
			case <-time.After(100 * time.Millisecond): // Its values must not fill the log.
			}
			if err := round("own", value); err != nil && strings.HasPrefix(err.Error(), "OOM ") {
				refused++
			} else if err != nil || last {
				ended <- err
				return
			}
		}
	})
	var slowest time.Duration
	for len(ended) == 0 {
		begun := time.Now()
		require.NoError(t, round("short", "v"))
		slowest = max(slowest, time.Since(begun))
	}
	require.NoError(t, <-ended)
	require.NoError(t, <-connected, "the test and the process each need a file descriptor for a client")
	return fmt.Sprintf("a short SET and GET took %v at most; %d of %d long ones were refused",
		slowest.Round(time.Millisecond), refused, rounds+1)
}
