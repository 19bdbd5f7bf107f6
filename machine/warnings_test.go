package machine_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/text"
	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
)

func (c *cluster) warnings(id process.ID) map[string]string {
	c.t.Helper()
	s, err := c.at[id].Monitor().Status(c.ctx)
	require.NoError(c.t, err)
	return s.Warnings()
}

// breakable makes each Snapshot of a machine fail while broken holds.
func breakable(m *counter, broken *atomic.Bool) {
	m.snapshot = func(usual machine.Image) (machine.Image, error) {
		if broken.Load() {
			return nil, errBusy
		}
		return usual, nil
	}
}

func TestAFollowerShowsAFailedSnapshotUntilOneSucceeds(t *testing.T) {
	var broken atomic.Bool
	var f *machine.Follower
	synctest.Test(t, func(t *testing.T) {
		own := nodetest.New(t, nodetest.Config{Processes: 1, Open: func(n node.Config) (*node.Node, error) {
			m := newCounter()
			breakable(m, &broken)
			var err error
			f, err = machine.Follow(machine.Config{Node: n, ImageBytes: 1, Silence: 4 * time.Second}, m)
			require.NoError(t, err)
			return f.Node(), nil
		}})
		handler := api.NewMonitor(f.Monitor(), api.Access{})
		get := func(path string) string {
			w := httptest.NewRecorder()
			handler.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://localhost"+path, http.NoBody))
			require.Equal(t, http.StatusOK, w.Code, w.Body)
			return w.Body.String()
		}
		broken.Store(true)
		own.Broadcast(1, []byte("a"))
		require.NoError(t, wait.For(t.Context(), time.Second))
		require.Contains(t, get("/metrics"), `paxon_image_failing{process="p1"} 1`)
		require.Contains(t, get("/metrics"), `paxon_warning{kind="snapshot",process="p1"} 1`)
		require.Regexp(t, `"warnings":{"snapshot":"[^"]*history grows[^"]*busy, try later`, get("/v1/status"))
		require.Contains(t, get("/readyz"), "ready")

		broken.Store(false)
		require.NoError(t, wait.For(t.Context(), 5*time.Second))
		require.Contains(t, get("/metrics"), `paxon_image_failing{process="p1"} 0`)
		require.NotContains(t, get("/v1/status"), "warnings")
	})
}

func TestAFailedDigestIsAWarningUntilOneSucceeds(t *testing.T) {
	var broken atomic.Bool
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		c.DigestEvery = time.Second
		breakable(m, &broken)
	}, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		broken.Store(true)
		c.pass(3 * time.Second)
		require.Contains(c.t, c.warnings(2)["digest"], errBusy.Error())
		broken.Store(false)
		c.pass(3 * time.Second)
		require.Empty(c.t, c.warnings(2))
	})
}

// Neither of two replicas is a majority, so both go on.
func TestADifferenceIsAWarningUntilTheReplicasAgree(t *testing.T) {
	for wrongKey, digestEvery := range map[string]time.Duration{"a": 0, "never read": time.Second} {
		wrong := true
		run(t, nodetest.Config{Processes: 2}, func(c *machine.Config, m *counter) {
			c.DigestEvery = digestEvery
			if wrong && c.Node.Process == 2 {
				m.counts[wrongKey] = 7
			}
		}, func(c *cluster) {
			c.do(c.at[1], "a", 1)
			c.pass(3 * time.Second)
			for range 50 { // The warning does not pause between two comparisons.
				c.pass(50 * time.Millisecond)
				require.Contains(c.t, c.warnings(1)["differs"], "[p2]")
				require.Contains(c.t, c.warnings(2)["differs"], "[p1]")
			}
			wrong = false
			c.Stop(2)
			c.Start(2)
			c.do(c.at[1], "a", 2)
			c.pass(3 * time.Second)
			require.Empty(c.t, c.warnings(1))
			require.Empty(c.t, c.warnings(2))
		})
	}
}

func TestWrongClocksAreWarnings(t *testing.T) {
	var ahead [4]atomic.Int64 // By process.
	run(t, nodetest.Config{}, func(c *machine.Config, _ *counter) {
		own := &ahead[c.Node.Process]
		c.Clock = func() time.Time { return time.Now().Add(time.Duration(own.Load())) }
	}, func(c *cluster) {
		set := func(by time.Duration, ids ...process.ID) {
			for _, id := range ids {
				ahead[id].Store(int64(by))
			}
			c.pass(10 * time.Second)
		}
		c.do(c.at[1], "a", 1)
		set(time.Hour, 3)
		require.Contains(c.t, c.warnings(3), "clock")
		set(time.Hour, 1, 2)
		c.do(c.at[1], "a", 2)
		require.Empty(c.t, c.warnings(3))
		set(0, 1, 2, 3)
		require.Contains(c.t, c.warnings(3), "time")
		set(time.Hour, 1, 2, 3)
		require.Empty(c.t, c.warnings(3))
	})
}

func TestAWarningWithALongErrorIsOneBoundedLine(t *testing.T) {
	long := errors.New("the first entry" + strings.Repeat("\nan entry with \xff", 20_000))
	run(t, nodetest.Config{Processes: 1}, func(c *machine.Config, m *counter) {
		c.ImageBytes, c.DigestEvery = 1, time.Second
		m.snapshot = func(machine.Image) (machine.Image, error) { return nil, long }
	}, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.pass(3 * time.Second)
		advices := map[string]string{"snapshot": "docs/recovery.md", "digest": "the machine's Snapshot"}
		for kind, advice := range advices {
			warning := c.warnings(1)[kind]
			require.LessOrEqual(c.t, len(warning), 2000, kind)
			require.True(c.t, text.IsPlain(warning), kind)
			require.Regexp(c.t, "the first entry.*"+advice+"$", warning)
		}
		require.Contains(c.t, c.status(1).SnapshotFailure, long.Error())
	})
}

func TestADurableReplicaWarnsOfAFailedSnapshotOnlyWhileAPeerNeedsOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var broken [4]atomic.Bool // By process.
		at := map[process.ID]*machine.Replica[*syncing]{}
		c := nodetest.New(t, nodetest.Config{Open: func(n node.Config) (*node.Node, error) {
			m := &syncing{counter: newCounter()}
			breakable(m.counter, &broken[n.Process])
			r, err := machine.Open(machine.Config{Node: n, Silence: 4 * time.Second}, m)
			require.NoError(t, err)
			at[n.Process] = r
			return r.Node(), nil
		}})
		warning := func(id process.ID) string {
			s, err := at[id].Monitor().Status(t.Context())
			require.NoError(t, err)
			return s.Warnings()["snapshot"]
		}
		pass := func(d time.Duration) { require.NoError(t, wait.For(t.Context(), d)) }
		c.AwaitLeader()
		c.Stop(3)
		for range 20 {
			_, err := at[1].Do(t.Context(), nil)
			require.NoError(t, err)
		}
		for _, id := range []process.ID{1, 2} {
			require.NoError(t, at[id].CatchUp(t.Context()))
			_, err := at[id].Truncate(t.Context())
			require.NoError(t, err)
			broken[id].Store(true)
		}
		c.Start(3)
		pass(10 * time.Second)
		for range 100 { // The warning does not pause between two attempts.
			pass(100 * time.Millisecond)
			require.Contains(t, warning(1), "so [p3] cannot catch up from it")
			require.Contains(t, warning(2), errBusy.Error())
		}

		broken[2].Store(false)
		pass(10 * time.Second)
		require.NoError(t, at[3].Monitor().Ready(t.Context()))
		require.Empty(t, warning(1))
		require.Empty(t, warning(2))
	})
}

// Among liars, a certified snapshot bounds the history of each machine.
func TestTheHistoryOfADurableReplicaAmongLiarsNeedsSnapshots(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var r *machine.Replica[*syncing]
		config := byzantine()
		config.Open = func(n node.Config) (_ *node.Node, err error) {
			m := &syncing{counter: newCounter()}
			m.snapshot = func(machine.Image) (machine.Image, error) { return nil, errBusy }
			r, err = machine.Open(machine.Config{Node: n, ImageBytes: 2000}, m)
			require.NoError(t, err)
			return r.Node(), nil
		}
		nodetest.New(t, config)
		_, err := r.Do(t.Context(), make([]byte, 2000))
		require.NoError(t, err)
		require.NoError(t, wait.For(t.Context(), 8*time.Second))
		s, err := r.Monitor().Status(t.Context())
		require.NoError(t, err)
		require.Contains(t, s.Warnings()["snapshot"], "its history grows")
	})
}
