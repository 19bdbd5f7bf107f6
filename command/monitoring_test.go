package command_test

import (
	"context"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/harness/redistest"
	"paxon/kv/host"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/node/secure/securetest"
	"paxon/process"
)

// These tests hold the dashboard, the alerts and docs/monitoring.md to what running processes export.

const monitoring = "../deploy/monitoring/"

// deployment has one cluster of each kind.
type deployment struct {
	targets []string // As host:port.
	// work makes requests at each cluster, of which some fail.
	work func()
}

// stateless is a machine without a state.
type stateless struct{}

func (stateless) Apply(machine.Command) []byte { return nil }
func (stateless) Restore(io.Reader) error      { return nil }

func (stateless) Snapshot() (machine.Image, error) {
	return func(io.Writer) error { return nil }, nil
}

func deploy(t *testing.T) deployment {
	t.Helper()
	var d deployment
	serve := func(start func(net.Listener) *api.Server) {
		l, err := api.Listen("127.0.0.1:0")
		require.NoError(t, err)
		s := start(l)
		t.Cleanup(func() { require.NoError(t, s.Close(context.WithoutCancel(t.Context()))) })
		d.targets = append(d.targets, l.Addr().String())
	}
	broadcast := nodetest.New(t, nodetest.Config{Processes: 2, Variant: "summer"})
	serve(func(l net.Listener) *api.Server { return api.Serve(broadcast.Node(2), l) })
	sender, err := client.New("http://" + d.targets[0])
	require.NoError(t, err)
	t.Cleanup(sender.Close)

	nodetest.New(t, nodetest.Config{Processes: 1, Open: func(c node.Config) (*node.Node, error) {
		r, err := machine.Open(machine.Config{Node: c}, stateless{})
		require.NoError(t, err)
		m := r.Monitor()
		m.WatchCertificate("tls", securetest.New(t).Client())
		serve(func(l net.Listener) *api.Server { return api.ServeMonitor(m, l, api.Access{}) })
		return r.Node(), nil
	}})

	wary := nodetest.New(t, nodetest.Config{Variant: "byzantine"})
	serve(func(l net.Listener) *api.Server { return api.Serve(wary.Node(1), l) })

	store, err := host.Open(host.Config{
		Cluster: "store", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Dir: t.TempDir(),
		Redis: "127.0.0.1:0", Metrics: "127.0.0.1:0", Log: "error", Fsync: new(false),
		CommandTimeout: time.Minute, Engine: host.DefaultEngine, AutoInit: true,
	})
	require.NoError(t, err)
	keys := redistest.Dial(t, store.Clients().String())
	t.Cleanup(func() {
		require.NoError(t, store.Close())
	})
	d.targets = append(d.targets, store.Metrics().String())

	d.work = func() {
		_, err := sender.Broadcast(t.Context(), []byte("a"))
		require.NoError(t, err)
		require.Error(t, sender.Call(t.Context(), http.MethodGet, "/nothing", nil, nil))
		require.NoError(t, keys.Do("SET", "key", "text").Err())
		require.Error(t, keys.Do("INCR", "key").Err())
	}
	return d
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

func get(url string) (string, error) {
	response, err := http.Get(url)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return string(text), err
}

// panelQueries returns the queries of the dashboard.
func panelQueries(t *testing.T) (all []string) {
	t.Helper()
	var dashboard struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	require.NoError(t, json.Unmarshal([]byte(read(t, monitoring+"dashboard.json")), &dashboard))
	for _, p := range dashboard.Panels {
		for _, target := range p.Targets {
			all = append(all, target.Expr)
		}
	}
	require.NotEmpty(t, all)
	return all
}

type rule struct{ Alert, Expr string }

// rules returns the alerts. In the file, each has its keys in the order alert, expr, for.
func rules(t *testing.T) (all []rule) {
	t.Helper()
	text := read(t, monitoring+"alerts.yaml")
	pattern := regexp.MustCompile(`(?s)- alert: (\w+)\s+expr: (?:>-)?(.*?)\n +for: `)
	for _, match := range pattern.FindAllStringSubmatch(text, -1) {
		all = append(all, rule{match[1], strings.Join(strings.Fields(match[2]), " ")})
	}
	require.Len(t, all, strings.Count(text, "- alert: "))
	return all
}

// names returns the first groups of all matches.
func names(pattern, text string) map[string]bool {
	found := map[string]bool{}
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		found[match[1]] = true
	}
	return found
}

func TestQueriesAndManualNameWhatIsExported(t *testing.T) {
	d := deploy(t)
	d.work()
	var scraped strings.Builder
	for _, target := range d.targets {
		// The lag of a peer is known after a heartbeat. A loaded machine may also miss the limit of a scrape.
		require.Eventually(t, func() bool {
			text, err := get("http://" + target + "/metrics")
			scraped.WriteString(text)
			return err == nil && strings.Contains(text, "\npaxon_members") &&
				strings.Contains(text, "\npaxon_disk_used_bytes") &&
				strings.Contains(scraped.String(), "\npaxon_peer_lag_instances")
		}, time.Minute, 10*time.Millisecond)
	}
	series := names(`(?m)^(\w+)`, scraped.String())
	queries := panelQueries(t)
	for _, r := range rules(t) {
		queries = append(queries, r.Expr)
	}
	for name := range names(`\b((paxon|process|go)_\w+)`, strings.Join(queries, "\n")) {
		assert.True(t, series[name], "no process exports %s", name)
	}

	families := names(`# TYPE (paxon_\w+)`, scraped.String())
	documented := names("`(paxon_\\w+)", read(t, "../docs/monitoring.md"))
	ofStore := names("`(\\w+)`", read(t, "../docs/store.md"))
	for name := range families {
		short, inStore := strings.CutPrefix(name, "paxon_kv_")
		assert.True(t, documented[name] || inStore && ofStore[short], "the manual lacks %s", name)
	}
	for name := range documented {
		assert.True(t, families[name], "the manual has %s, which no process exports", name)
	}
}

func TestEachAlertIsTestedAndExplained(t *testing.T) {
	tested := names(`- alertname: (\w+)`, read(t, monitoring+"alerts_test.yaml"))
	explained := names("(?m)^\\| `(Paxon\\w+)`", read(t, "../docs/monitoring.md"))
	alerts := map[string]bool{}
	for _, r := range rules(t) {
		alerts[r.Alert] = true
	}
	assert.Equal(t, alerts, tested)
	assert.Equal(t, alerts, explained)
}
