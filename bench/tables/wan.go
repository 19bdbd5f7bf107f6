package tables

import (
	"context"
	"fmt"
	"slices"

	"paxon/seasons"
	"paxon/seasons/catalog"
)

// inVirtualTime is the condition of simulated latencies.
const inVirtualTime = "virtual time: half a round trip for each message, nothing for computing and disks"

// variants are the compositions that stand beside CASPaxos: the default, and plain Paxos, whose
// leader asks for promises in each instance.
func variants() []string { return []string{catalog.Default, seasons.Paxos().Name} }

// own says that the places are not those of the paper.
func (r *runner) own() bool { return len(r.RoundTrips.Names) > 0 }

func (r *runner) distances() distances {
	if r.own() {
		return distances{r.RoundTrips}
	}
	return paperDistances()
}

func (r *runner) variants() []string {
	if len(r.Variants) > 0 {
		return r.Variants
	}
	return variants()
}

// wan is the table of §3.2.
func (r *runner) wan(ctx context.Context) (Result, error) {
	d := r.distances()
	simulated, err := r.latencies(ctx, Simulated)
	if err != nil {
		return Result{}, err
	}
	in, others := "three regions", slices.Concat(paperLatencies(), d.estimates(Estimate))
	if r.own() {
		in, others = fmt.Sprintf("%d places", len(d.Names)), d.estimates(Estimated)
	}
	virtual := Table{
		Name: "wan-simulated", Title: "Read, add one and write back, in " + in, Unit: "ms",
		Measures: "time to read and write back",
		Columns:  d.Names, Rows: slices.Concat(others, simulated),
		Conditions: []string{
			inVirtualTime,
			"broadcast: a read is a message like a write, and is answered when it is delivered",
		},
	}
	out := Result{Tables: []Table{virtual}, Pictures: []Drawn{r.drawLatencies(virtual, simulated)}}
	if r.SimulatedOnly {
		return out, nil
	}
	measured, err := r.latencies(ctx, Machine)
	if err != nil {
		return Result{}, err
	}
	here := Table{
		Name: "wan-machine", Unit: "ms", Measures: "time to read and write back",
		Title:   "Read, add one and write back, on this machine over links with delays",
		Columns: d.Names, Rows: slices.Concat(others, measured),
		Conditions: append(r.real(), r.scaled()...),
	}
	out.Tables = append(out.Tables, here)
	out.Pictures = append(out.Pictures, r.drawLatencies(here, measured))
	return out, nil
}

// scaled says what the scale does to the measured times.
func (r *runner) scaled() []string {
	etcd := fmt.Sprintf("etcd: a heartbeat every %v, elections after %v, by its guide for the longest round "+
		"trip", r.tuned().Heartbeat, r.tuned().Election)
	counts := fmt.Sprintf("and what was measured divided by that: forced writes and computing count %g times",
		1/r.Scale)
	if !r.own() {
		return []string{fmt.Sprintf("round trips %g of the paper's, %s", r.Scale, counts), etcd}
	}
	all := []string{fmt.Sprintf("%d processes share the cores and the disk: what a loop takes beyond the "+
		"simulated one is fsyncs, computing and waiting for them", len(r.RoundTrips.Names))}
	if r.Scale != 1 {
		all = append(all, fmt.Sprintf("round trips %g of those in the file, %s", r.Scale, counts))
	}
	if r.etcd != nil {
		all = append(all, etcd)
	}
	return all
}
