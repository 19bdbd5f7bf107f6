package api

import (
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
)

// meter has the metrics of the HTTP server.
type meter struct {
	requests, errors *prometheus.CounterVec
	slow             prometheus.Counter
	// broadcast and stream take the time from the end of a message to its delivery.
	broadcast, stream prometheus.Observer
	all               []prometheus.Collector
}

// commonStatuses are exported from the start, so that Prometheus sees their first error as an increase.
func commonStatuses() []string {
	return []string{
		"unauthorized", "certificate required", "tls required", "too many connections", "busy", "no leader",
		"timeout", "failed",
	}
}

func newMeter() *meter {
	m := &meter{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "paxon_api_requests_total", Help: "HTTP requests that were admitted to a route.",
		}, []string{"route"}),
		errors: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "paxon_api_errors_total", Help: "Errors of HTTP requests other than probes.",
		}, []string{"status"}),
		slow: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "paxon_api_slow_clients_total", Help: "Slow HTTP clients that were closed.",
		}),
	}
	for _, status := range commonStatuses() {
		m.errors.WithLabelValues(status)
	}
	m.all = []prometheus.Collector{m.requests, m.errors, m.slow}
	return m
}

// timeBroadcasts adds the metrics of a server that broadcasts.
func (m *meter) timeBroadcasts() {
	latency := prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "paxon_api_broadcast_duration_seconds",
		Help:    "Time from the arrival of a message to its delivery. A stream reports every 64th message.",
		Buckets: prometheus.ExponentialBuckets(0.000125, 2, 18),
	}, []string{"route"})
	m.broadcast, m.stream = latency.WithLabelValues(broadcastPath), latency.WithLabelValues(streamPath)
	m.all = append(m.all, latency)
}

// counted returns a handler that counts the requests of a route.
func (m *meter) counted(path string, serve http.HandlerFunc) http.HandlerFunc {
	requests := m.requests.WithLabelValues(path)
	return func(w http.ResponseWriter, r *http.Request) {
		requests.Inc()
		serve(w, r)
	}
}

// before returns a handler that counts the errors of next. A failed probe is a state, not an error.
func (m *meter) before(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != healthPath && r.URL.Path != readyPath {
			w = &metered{w, m}
		}
		next.ServeHTTP(w, r)
	})
}

// metered is an answer whose error is counted.
type metered struct {
	http.ResponseWriter
	meter *meter
}

// Unwrap is for http.ResponseController.
func (m *metered) Unwrap() http.ResponseWriter { return m.ResponseWriter }

// countError counts the error that is the answer to a request.
func countError(w http.ResponseWriter, status string) {
	if m, ok := w.(*metered); ok {
		m.meter.errors.WithLabelValues(status).Inc()
	}
}
