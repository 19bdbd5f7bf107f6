package metrics

import (
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// collector is a prometheus.Collector that reads its values at each scrape.
type collector func(out emitter)

func (collector) Describe(chan<- *prometheus.Desc)       {}
func (c collector) Collect(out chan<- prometheus.Metric) { c(out) }

// emitter takes the samples of a scrape. Labels are pairs of a name and a value.
type emitter chan<- prometheus.Metric

func (e emitter) gauge(name, help string, value float64, labels ...string) {
	e <- prometheus.MustNewConstMetric(describe(name, help, labels), prometheus.GaugeValue, value)
}

func (e emitter) counter(name, help string, value uint64, labels ...string) {
	e <- prometheus.MustNewConstMetric(describe(name, help, labels), prometheus.CounterValue, float64(value))
}

// seconds emits a counter of time.
func (e emitter) seconds(name, help string, value time.Duration, labels ...string) {
	e <- prometheus.MustNewConstMetric(describe(name, help, labels), prometheus.CounterValue, value.Seconds())
}

// flag emits a gauge that is 1 or 0.
func (e emitter) flag(name, help string, set bool, labels ...string) {
	value := 0.0
	if set {
		value = 1
	}
	e.gauge(name, help, value, labels...)
}

func describe(name, help string, pairs []string) *prometheus.Desc {
	labels := prometheus.Labels{}
	for i := 0; i < len(pairs); i += 2 {
		labels[pairs[i]] = strings.ToValidUTF8(pairs[i+1], "\uFFFD") // Names and paths may be any bytes.
	}
	return prometheus.NewDesc(name, help, nil, labels)
}
