package tables

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/tooling/plot"
)

// drawStores draws throughput and p99 by clients: of each workload, or else of writes and of reads.
func (r *runner) drawStores(parts []part, rivals []*rival) (all []Drawn) {
	if len(r.Workloads) > 0 {
		for _, p := range parts {
			conditions := fmt.Sprintf("%s of %d bytes, forced; %d records, %s",
				workloadOf(p.workload).title(), r.Size, r.Keys, r.distribution(p.workload))
			all = append(all, r.drawSpeeds(p.name(), "YCSB's workload "+p.workload, conditions, rivals, p)...)
		}
		return all
	}
	conditions := fmt.Sprintf("values of %d bytes, forced; clients at one member", r.Size)
	for _, write := range []bool{true, false} {
		other := func(p part) bool { return p.write != write || p.spread }
		some := slices.DeleteFunc(slices.Clone(parts), other)
		name := some[0].operation()
		all = append(all, r.drawSpeeds("kv-"+name, strings.ToUpper(name), conditions, rivals, some...)...)
	}
	return all
}

// drawSpeeds draws these two pictures of a subject, with a line for each part of each store.
func (r *runner) drawSpeeds(name, subject, conditions string, rivals []*rival, parts ...part) (all []Drawn) {
	for _, figure := range []struct {
		name, title, label string
		column             int // See columnsOfStores.
	}{
		{"throughput", "Throughput", "throughput, operations/s", 0},
		{"p99", "99th-percentile latency", "99th-percentile latency, ms", 2},
	} {
		picture := plot.Picture{
			Title:      fmt.Sprintf("%s of %s by number of clients", figure.title, subject),
			Conditions: conditions + "; " + r.real()[0],
			X:          plot.Axis{Label: "number of clients", Log: true},
			Y:          plot.Axis{Label: figure.label, Log: true},
		}
		for _, n := range r.Clients {
			picture.X.Ticks = append(picture.X.Ticks, float64(n))
		}
		for tone, v := range rivals {
			for _, p := range parts {
				line := plot.Line{Name: v.name, Tone: tone + 1, Dashed: p.one}
				if p.workload == "" {
					line.Name += ", " + p.title
				}
				for _, n := range slices.Sorted(slices.Values(r.Clients)) {
					y := v.speeds[point{p.name(), n}].Cells[figure.column].bar()
					line.Points = append(line.Points, y.At(float64(n)))
				}
				picture.Lines = append(picture.Lines, line)
			}
		}
		all = append(all, Drawn{name + "-" + figure.name, picture})
	}
	return all
}
