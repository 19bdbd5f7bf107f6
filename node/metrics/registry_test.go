package metrics

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
)

// These tests follow the advice of docs/monitoring.md for a program with a registry of its own.

// served returns the text of a successful scrape of some registries.
func served(t *testing.T, registries ...prometheus.Gatherer) string {
	t.Helper()
	handler := promhttp.HandlerFor(prometheus.Gatherers(registries), promhttp.HandlerOpts{})
	answer := httptest.NewRecorder()
	handler.ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/metrics", nil))
	require.Equal(t, http.StatusOK, answer.Code, answer.Body.String())
	return answer.Body.String()
}

func TestARegistryForEachStartIsServedBesideThatOfTheProgram(t *testing.T) {
	own := prometheus.NewRegistry()
	own.MustRegister(collectors.NewGoCollector())
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	for range 2 {
		c.Stop(1)
		c.Start(1)
		registry := prometheus.NewRegistry()
		registry.MustRegister(patient(OfNode(c.Node(1))))
		text := served(t, own, registry)
		require.Contains(t, text, `paxon_members{process="p1"} 1`)
		require.Contains(t, text, "go_goroutines")
	}
}

func TestALabelSeparatesTheClustersInOneRegistry(t *testing.T) {
	registry := prometheus.NewRegistry()
	for _, name := range []string{"a", "b"} {
		c := nodetest.New(t, nodetest.Config{Processes: 1})
		labelled := prometheus.WrapRegistererWith(prometheus.Labels{"group": name}, registry)
		labelled.MustRegister(patient(OfNode(c.Node(1))))
	}
	text := served(t, registry)
	require.Contains(t, text, `paxon_members{group="a",process="p1"} 1`)
	require.Contains(t, text, `paxon_members{group="b",process="p1"} 1`)
}
