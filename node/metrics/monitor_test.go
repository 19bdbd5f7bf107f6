package metrics

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/omega"
	"paxon/process"
	"paxon/tob"
)

// patient gives a monitor the time that a loaded machine may need.
func patient(m *Monitor) *Monitor {
	m.patience = time.Minute
	return m
}

// scrape returns the samples by name, followed by the label peer or cause. A histogram has its count.
func scrape(t *testing.T, m *Monitor) map[string]float64 {
	t.Helper()
	families, err := m.registry.Gather()
	require.NoError(t, err)
	problems, err := promlint.NewWithMetricFamilies(families).Lint()
	require.NoError(t, err)
	require.Empty(t, problems)
	samples := map[string]float64{}
	for _, f := range families {
		for _, s := range f.GetMetric() {
			name := f.GetName()
			for _, l := range s.GetLabel() {
				if l.GetName() == "peer" || l.GetName() == "cause" {
					name += " " + l.GetValue()
				}
			}
			samples[name] = s.GetGauge().GetValue() + s.GetCounter().GetValue() +
				float64(s.GetHistogram().GetSampleCount())
		}
	}
	return samples
}

// shows returns an error unless the samples have the wanted values.
func shows(samples, want map[string]float64) error {
	for name, value := range want {
		if got, ok := samples[name]; !ok || got != value {
			return fmt.Errorf("%s %v, not %v (exported: %v)", name, value, got, ok)
		}
	}
	return nil
}

func TestMetricsFollowACluster(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	m := patient(OfNode(c.Node(2)))
	await := func(want map[string]float64) {
		t.Helper()
		c.Eventually(func() error { return shows(scrape(t, m), want) })
	}
	for range 5 {
		c.Broadcast(2, []byte("a"))
	}
	await(map[string]float64{
		"paxon_leader": 1, "paxon_is_leader": 0, "paxon_ready": 1, "paxon_healthy": 1, "paxon_members": 3,
		"paxon_delivered_messages_total": 5, "paxon_pending_messages": 0,
		"paxon_clients": 1, "paxon_clients_limit": 65536,
		"paxon_peer_connected p1": 1, "paxon_peer_lag_instances p1": 0,
	})
	before := scrape(t, m)
	require.Positive(t, before["paxon_fsync_duration_seconds"])
	require.Positive(t, before["paxon_disk_used_bytes"])
	require.Positive(t, before["paxon_peer_sent_bytes_total p1"])

	c.Kill(1)
	c.Broadcast(2, []byte("b"))
	await(map[string]float64{"paxon_leader": 2, "paxon_is_leader": 1, "paxon_peer_connected p1": 0})
	after := scrape(t, m)
	require.Greater(t, after["paxon_leader_changes_total"], before["paxon_leader_changes_total"])
	require.Positive(t, after["paxon_peer_lag_instances p1"])

	c.Kill(3)
	require.NoError(t, c.Node(2).Submit(t.Context(), tob.Broadcast{}, func(tob.Outcome) {}))
	await(map[string]float64{
		"paxon_leader": 0, "paxon_ready": 0, "paxon_healthy": 1, "paxon_pending_messages": 1,
	})
	c.Kill(2)
	await(map[string]float64{"paxon_healthy": 0, "paxon_event_loop_responsive": 0})
}

func TestMetricsCountWhyLeadersWereReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Processes: 5})
		for _, p := range []process.ID{2, 3, 4, 5} {
			c.Delay(p, 1, time.Millisecond) // All have the resignation of p1 before it stops.
		}
		require.NoError(t, wait.For(t.Context(), time.Second))
		m := patient(OfNode(c.Node(5)))
		want := scrape(t, m)
		maps.DeleteFunc(want, func(name string, _ float64) bool {
			return !strings.HasPrefix(name, "paxon_leaders_replaced_total ")
		})
		require.Len(t, want, omega.Causes)
		c.Stop(1)
		c.Broadcast(5, nil)
		want["paxon_leaders_replaced_total resigned"]++
		require.NoError(t, wait.For(t.Context(), time.Second))
		c.Kill(2)
		c.Broadcast(5, nil)
		want["paxon_leaders_replaced_total disconnected"]++
		require.NoError(t, shows(scrape(t, m), want))
	})
}

func TestMetricsFollowTheConfiguration(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 1, Spares: 1})
	c.Start(2)
	m := patient(OfNode(c.Node(2)))
	require.NoError(t, shows(scrape(t, m), map[string]float64{
		"paxon_healthy": 1, "paxon_ready": 0, "paxon_members": 0,
	}))
	made, err := c.Node(1).Edit(t.Context(), node.Edit{
		Learn: []process.ID{2}, Addresses: map[process.ID]string{2: nodetest.Address(2)},
	})
	require.NoError(t, err)
	c.Eventually(func() error {
		return shows(scrape(t, m), map[string]float64{
			"paxon_ready": 1, "paxon_members": 1, "paxon_learners": 1,
			"paxon_configuration_epoch": float64(made.Epoch),
		})
	})

	member := patient(OfNode(c.Node(1)))
	require.Contains(t, scrape(t, member), "paxon_peer_connects_total p2")
	_, err = c.Node(1).Edit(t.Context(), node.Edit{Remove: []process.ID{2}})
	require.NoError(t, err)
	require.ErrorIs(t, c.AwaitEnd(2), node.ErrRemoved)
	c.Eventually(func() error {
		for name := range scrape(t, member) {
			if strings.HasSuffix(name, " p2") {
				return fmt.Errorf("%s is still exported", name)
			}
		}
		return nil
	})
}

func TestO2AScrapeAnswersWhileTheEventLoopIsBlocked(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	c.Broadcast(1, []byte("a"))
	m := OfNode(c.Node(1))
	m.patience = time.Millisecond
	var asked atomic.Int64
	ask := m.loop.ask
	m.loop.ask = func() (checkup, error) {
		asked.Add(1)
		return ask()
	}
	blocked, release := make(chan struct{}), make(chan struct{})
	c.Node(1).Post(func() {
		close(blocked)
		<-release
	})
	<-blocked
	for range 5 {
		samples := scrape(t, m)
		require.NoError(t, shows(samples, map[string]float64{
			"paxon_event_loop_responsive": 0, "paxon_healthy": 0, "paxon_ready": 0, "paxon_leader": 1,
		}))
		require.NotContains(t, samples, "paxon_delivered_messages_total", "no stale value")
	}
	require.LessOrEqual(t, asked.Load(), int64(1), "O3")
	close(release)
	require.NoError(t, shows(scrape(t, patient(m)), map[string]float64{
		"paxon_event_loop_responsive": 1, "paxon_delivered_messages_total": 1,
	}))
}

func TestO2AScrapeShowsADiskThatHangs(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	c.Broadcast(1, []byte("a"))
	m := OfNode(c.Node(1))
	m.patience = time.Millisecond
	c.StallDisk(1)
	require.NoError(t, c.Node(1).Submit(t.Context(), tob.Broadcast{}, func(tob.Outcome) {}))
	c.Eventually(func() error {
		if scrape(t, m)["paxon_disk_busy_seconds"] == 0 {
			return errors.New("a write in progress")
		}
		return nil
	})
	c.ResumeDisk(1)
	c.Eventually(func() error {
		return shows(scrape(t, m), map[string]float64{"paxon_disk_busy_seconds": 0})
	})
}

func TestAReplicaIsReadyWithAMachineThatWorks(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	c.AwaitLeader()
	state := Replica{Applied: 4, Next: 7, Written: 2, Fetched: 1, Failed: 5, ImageBytes: 9}
	m := patient(OfReplica(c.Node(1), func(context.Context) (Replica, error) { return state, nil }))
	require.NoError(t, shows(scrape(t, m), map[string]float64{
		"paxon_ready": 1, "paxon_machine_unapplied_instances": 3, "paxon_images_written_total": 2,
		"paxon_images_fetched_total": 1, "paxon_image_size_bytes": 9, "paxon_leader": 1,
		"paxon_images_failed_total": 5,
	}))
	state.Blocked = errors.New("blocked")
	require.Equal(t, state.Blocked, m.Ready(t.Context()))
	state.NeedsImage = true
	require.ErrorContains(t, m.Ready(t.Context()), "p1 waits for a snapshot")
	require.NoError(t, shows(scrape(t, m), map[string]float64{
		"paxon_ready": 0, "paxon_healthy": 1, "paxon_image_needed": 1, "paxon_machine_blocked": 1,
	}))
}

func TestRegistersAreReadyWithAQuorum(t *testing.T) {
	addresses, err := ports.Free(3)
	require.NoError(t, err)
	open := func(id process.ID) *node.Registers {
		r, err := node.OpenRegisters(node.RegistersConfig{
			Cluster: "not \xff text", Process: id, Dir: t.TempDir(), Log: "error",
			Peers: map[process.ID]string{1: addresses[0], 2: addresses[1], 3: addresses[2]}, AutoInit: true,
			Storage: storage.Options{SegmentBytes: 1 << 20},
		})
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, r.Close()) })
		return r
	}
	first := open(1)
	m := patient(OfRegisters(first))
	require.NoError(t, m.Healthy(t.Context()))
	require.ErrorContains(t, m.Ready(t.Context()), "it is not connected to p2, p3")
	second, third := open(2), open(3)
	require.NoError(t, first.AwaitFounding(t.Context()))
	require.NoError(t, second.AwaitFounding(t.Context()))
	require.NoError(t, third.Close())
	require.Eventually(t, func() bool {
		peers, _ := first.PeerLinks()
		return !peers[3].Connected
	}, time.Minute, time.Millisecond)
	_, err = first.Read(t.Context(), "key")
	require.NoError(t, err)
	samples := scrape(t, m)
	require.NoError(t, shows(samples, map[string]float64{
		"paxon_ready": 1, "paxon_members": 3, "paxon_peer_connected p2": 1, "paxon_peer_connected p3": 0,
	}))
	require.Greater(t, samples["paxon_disk_size_bytes"], samples["paxon_disk_free_bytes"])
	require.NoError(t, second.Close())
	require.Eventually(t, func() bool { return m.Ready(t.Context()) != nil }, time.Minute, time.Millisecond)
	require.ErrorContains(t, m.Ready(t.Context()), "p1 reaches only [p1] of the acceptors [p1 p2 p3]")
	require.NoError(t, first.Close())
	require.ErrorIs(t, m.Ready(t.Context()), node.ErrClosed)
}

func TestOneProgramExportsSeveralProcesses(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Processes: 2})
	registry := prometheus.NewRegistry()
	var m *Monitor
	for _, id := range c.Processes() {
		m = patient(OfNode(c.Node(id)))
		m.Register(prometheus.NewCounter(prometheus.CounterOpts{Name: "orders_total", Help: "Orders."}))
		registry.MustRegister(m)
	}
	families, err := registry.Gather()
	require.NoError(t, err)
	require.Equal(t, "orders_total", families[0].GetName())
	require.Len(t, families[0].GetMetric(), 2)

	w := httptest.NewRecorder()
	m.Handler().ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/metrics", http.NoBody))
	require.Contains(t, w.Body.String(), "\norders_total{process=\"p2\"} 0\n")
	require.Contains(t, w.Body.String(), "\ngo_goroutines ")
}
