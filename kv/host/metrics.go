package host

import (
	"cmp"
	"net"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"paxon/kv"
	"paxon/kv/ordered"
	"paxon/kv/redis"
	"paxon/node/api"
)

// serveMetrics starts the server for metrics and probes, if the configuration has an address for it.
func (p *Process) serveMetrics(c Config, expiry *kv.Expiry) error {
	m := p.engine.monitor
	m.WatchFiles("redisTLS", p.redisTLS)
	access := api.Access{
		PublicReads: true, Tokens: c.passwords(),
		TokenFile: c.RequirePassFile, TokenFileKey: "requirepassFile",
		HideReasons: c.onlyCertificates(), TrustedNetwork: c.trustsClients(), Hosts: c.APIHosts,
	}
	if e, is := p.engine.Engine.(*ordered.Engine); is {
		access.Rewind = e.RewindTime
	}
	if c.Metrics == "" {
		api.NewMonitor(m, access) // It also makes the status for PAXON.STATUS, and for the peers.
		return nil
	}
	listener, err := api.Listen(c.Metrics)
	if err != nil {
		return err
	}
	m.Register(collector{cmp.Or(c.Engine, DefaultEngine), p.engine.Engine, expiry, p.server})
	p.monitor = api.ServeMonitor(m, listener, access)
	p.log.WithField("metrics", p.monitor.Addr().String()).Info("serving")
	return nil
}

// onlyCertificates reports whether certificates are the only credentials of clients. The server for metrics
// has no TLS, so it cannot check those.
func (c Config) onlyCertificates() bool {
	return c.RedisTLS.CA != "" && c.RequirePass == "" && c.RequirePassFile == ""
}

// Metrics returns the address where the server for metrics listens, or nil if there is none.
func (p *Process) Metrics() net.Addr {
	if p.monitor == nil {
		return nil
	}
	return p.monitor.Addr()
}

// collector exports the metrics paxon_kv_*. docs/store.md lists them.
type collector struct {
	name   string // Of the engine.
	engine kv.Engine
	expiry *kv.Expiry
	server *redis.Server
}

// Describe implements prometheus.Collector. It describes nothing, because the metrics depend on the engine.
func (collector) Describe(chan<- *prometheus.Desc) {}

func describe(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc("paxon_kv_"+name, help, labels, nil)
}

// Collect implements prometheus.Collector.
func (c collector) Collect(out chan<- prometheus.Metric) {
	gauge := func(d *prometheus.Desc, value int64, labels ...string) {
		out <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, float64(value), labels...)
	}
	counter := func(d *prometheus.Desc, value uint64, labels ...string) {
		out <- prometheus.MustNewConstMetric(d, prometheus.CounterValue, float64(value), labels...)
	}
	s := c.server.Stats()
	gauge(describe("info", "The engine of the store.", "engine"), 1, c.name)
	gauge(describe("connections", "Clients that are connected."), int64(s.Connections))
	gauge(describe("connections_limit", "Clients that may be connected."), int64(s.MaxConnections))
	counter(describe("connections_accepted_total", "Connections that clients have opened."), s.Accepted)
	for d, counts := range map[*prometheus.Desc]map[string]uint64{
		describe("errors_total", "Answers that are errors, by their first word.", "code"): s.Errors,
		describe("refusals_total", "Clients that were refused.", "reason"):                s.Refusals,
		describe("transactions_total", "Transactions that EXEC has ended.", "outcome"):    s.Transactions,
	} {
		for label, n := range counts {
			counter(d, n, label)
		}
	}
	calls := describe("commands_total", "Commands that were answered.", "command")
	times := describe("command_duration_seconds", "Time until a command is answered.", "command")
	for name, command := range s.Commands {
		counter(calls, command.Calls, name)
		buckets := map[float64]uint64{}
		for within, n := range command.Within {
			buckets[within.Seconds()] = n
		}
		out <- prometheus.MustNewConstHistogram(times, command.Timed, command.Total.Seconds(), buckets, name)
	}
	gauge(describe("keys_expiring", "Keys with a lifetime."), int64(c.expiry.Len()))
	if n, known := c.keys(); known {
		gauge(describe("keys", "Keys at this process, approximately."), n)
	}
	if e, is := c.engine.(*ordered.Engine); is {
		counter(describe("transaction_retries_total", "Commands that were retried after a conflict."),
			e.Retries())
	}
}

// keys returns the number of keys. The registers take up to a second, and have none if their loop is blocked.
func (c collector) keys() (n int64, known bool) {
	if e, is := c.engine.(*ordered.Engine); is {
		return e.Len(), true
	}
	for _, section := range c.engine.Info() {
		for _, f := range section.Fields {
			if section.Name == kv.Keyspace && f.Name == kv.KeyspaceKeys {
				n, err := strconv.ParseInt(f.Value, 10, 64)
				return n, err == nil
			}
		}
	}
	return 0, false
}
