package bench

import (
	"fmt"
	"slices"
	"strings"
)

const (
	// mostLate is the share of the messages of a point that may be due and never sent. The last ones before
	// the end are late by a wake-up.
	mostLate = 0.001
	// mostLateness is the share of a latency that the load itself may make.
	mostLateness = 0.1
)

// warnings tell for which points of open loops the figures are not what they seem.
func (r Report) warnings() string {
	varying, _ := r.dimensions()
	var b strings.Builder
	for _, p := range r.Points {
		var late, all int64
		for _, repetition := range p.Repetitions {
			late += repetition.Late
			all += repetition.Late + repetition.Messages
		}
		name := strings.Join(varying.values(p.Setting), " ")
		if float64(late) > mostLate*float64(all) {
			fmt.Fprintf(&b, "%s: %d messages were due and never sent. "+
				"The rate is more than the cluster takes, and latencies are higher than shown.\n", name, late)
			continue
		}
		p50 := spreadBy(p.Repetitions, func(r Repetition) float64 { return r.LatenessP50 }).Median
		if p50 > mostLateness*p.P50.Median {
			fmt.Fprintf(&b, "%s: the load sent messages %s after they were due, in the median. "+
				"That is a part of p50.\n", name, span(Spread{p50, p50, p50}))
		}
	}
	return b.String()
}

// crashTable tells how long a crash was felt, and nothing if there was none.
func (r Report) crashTable() string {
	if len(r.Points) == 0 || r.Points[0].Repetitions[0].Crash == nil {
		return ""
	}
	varying, _ := r.dimensions()
	t := newTable(len(varying),
		append(varying.names(), "killed", "longest time without an answer", "applied twice")...)
	for _, p := range r.Points {
		killed := p.Repetitions[0].Crash.Process.String()
		for _, repetition := range p.Repetitions {
			if repetition.Crash.Process.String() != killed {
				killed = "several"
			}
		}
		gap := span(spreadBy(p.Repetitions, func(r Repetition) float64 { return r.Gap.Seconds }))
		if slices.ContainsFunc(p.Repetitions, func(r Repetition) bool { return r.Gap.Open }) {
			gap += ", until the end"
		}
		t.Add(append(varying.row(p.Setting), killed, gap,
			plain(spreadBy(p.Repetitions, func(r Repetition) float64 { return float64(r.Repeated) }), 1))...)
	}
	return t.String() + "\n"
}
