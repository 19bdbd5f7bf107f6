package bench

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/bench/internal/model"
	"paxon/internal/tooling/terminal"
)

// Prediction has the results of a Simulation. Each of its forms says that it is simulated.
type Prediction struct {
	points     []predicted
	costs      model.Costs
	slow       *Slow
	conditions Conditions // Those that a simulation has.
	partial    []string   // As in a Report.
}

// assumed marks a point that links and distances do not decide.
const assumed = "follows from the assumed costs"

// Len is the number of points.
func (p Prediction) Len() int { return len(p.points) }

// JSON writes a line for each point, with the load of each process and the costs of the machines.
func (p Prediction) JSON(w io.Writer) error {
	costs := map[string]float64{}
	p.costs.Each(func(key string, cost *time.Duration) { costs[key] = float64(*cost) / 1e9 })
	encoder := json.NewEncoder(w)
	for _, point := range p.points {
		if err := encoder.Encode(struct {
			Simulated bool `json:"simulated"`
			predicted
			Costs      map[string]float64 `json:"costsSeconds"`
			RoundTrips [][]float64        `json:"roundTripsMilliseconds,omitempty"`
			Flags      string             `json:"flags,omitempty"`
			Slow       *Slow              `json:"slow,omitempty"`
		}{true, point, costs, p.conditions.RoundTrips, p.conditions.Flags, p.slow}); err != nil {
			return err
		}
	}
	return nil
}

// report has the points in the form of measured ones, for their names and pictures.
func (p Prediction) report() Report {
	r := Report{Conditions: p.conditions, partial: p.partial, simulated: true}
	for _, point := range p.points {
		r.Points = append(r.Points, Point{
			Setting: point.Setting, Repetitions: []Repetition{point.measured}, ByPlace: point.ByPlace,
			PerSecond: only(point.PerSecond), P50: only(point.P50), P99: only(point.P99),
		})
	}
	return r
}

func only(v float64) Spread { return Spread{v, v, v} }

// Text writes the tables for people. If w is a terminal, they fit its width.
func (p Prediction) Text(w io.Writer) error {
	if len(p.points) == 0 {
		return nil
	}
	r := p.report()
	speed := r.table("simulated messages/s", "MB/s", "p50", "p99", "bottleneck")
	loads := r.table("busiest process, simulated", "packets each", "bytes sent each", "bytes received each",
		"forces each", uplink, downlink, processor, disk)
	var notes, suspicions []string
	for _, point := range p.points {
		speed.add(point.Setting, rate(only(point.PerSecond)), rate(only(point.MBPerSecond)),
			span(only(point.P50)), span(only(point.P99)), point.verdict())
		loads.add(point.Setting, point.busiestRow()...)
		name := r.rowName(point.Setting)
		silence := fmt.Sprintf("%v with %d processes", duration(point.Suspicion), point.Processes)
		suspicions = appendNew(suspicions, silence)
		if point.fallsBehind() {
			notes = append(notes, name+": the cluster falls behind, so the latencies grow with the time.")
		}
	}
	var costs []string
	p.costs.Each(func(key string, cost *time.Duration) { costs = append(costs, fmt.Sprint(key, " ", *cost)) })
	notes = slices.Concat([]string{
		"simulated, not measured: the real parts ran in virtual time, on a machine for each process",
		"all points: " + r.shared() + p.disturbances(),
		"assumed costs: " + strings.Join(costs, ", "),
		"suspicion: " + strings.Join(suspicions, ", "),
	}, notes, p.warnings(), []string{
		"No rate is promised for a row that " + assumed + ". " +
			"docs/simulated-benchmarks.md has the error of the others.",
	})
	width := terminal.Width(w)
	_, err := fmt.Fprint(w, speed.Fit(width), "\n", r.placesTable(width), r.crashTable(width),
		loads.Fit(width), "\n", r.terms(), strings.Join(notes, "\n"), "\n")
	return err
}

// disturbances names the faults and the place of the client, each after a comma.
func (p Prediction) disturbances() (text string) {
	if flags := p.conditions.Flags; flags != "" {
		text = ", " + flags
	}
	if s := p.slow; s != nil {
		text += fmt.Sprintf(", %s %d times as slow from %g %% of the time on", s.Who, s.Times, 100*s.After)
	}
	return text
}

// warnings say where the points are not what their settings tell. Tables and captions both have them.
func (p Prediction) warnings() (all []string) {
	if slices.ContainsFunc(p.points, func(point predicted) bool { return point.NoFastFailover }) {
		all = append(all, fmt.Sprintf(
			"above %d processes, heartbeats are slower and fast failover is off", smallCluster))
	}
	r := p.report()
	var changed []string
	for _, point := range p.points {
		if point.LeaderChanged && point.At.followsLeader() {
			changed = append(changed, strconv.Quote(r.rowName(point.Setting)))
		}
	}
	if len(changed) > 0 {
		all = append(all, "warning: the leader changed under the load of "+strings.Join(changed, ", ")+
			", which may since have run at a follower")
	}
	return slices.Concat(all, r.earlyWarmUps(), r.partialOrders())
}

// verdict names the bottleneck.
func (p *predicted) verdict() string {
	b := p.Bottleneck
	text := b.Resource
	if b.Process != 0 {
		text = fmt.Sprintf("%v %s, %s", b.Process, b.Resource, percentOf(b.Share))
	}
	if p.Assumed {
		text += ": " + assumed
	}
	return text
}

func percentOf(share float64) string { return fmt.Sprintf("%.0f %%", 100*share) }

// busiestRow describes the process with the bottleneck, or else that with the busiest link or processor.
func (p *predicted) busiestRow() []any {
	u := p.Each[cmp.Or(p.Bottleneck.Process, p.busiest(uplink, downlink, processor).Process)-1]
	row := []any{u.Process.String()}
	packets := u.PacketsSent + u.PacketsReceived
	for _, each := range []float64{packets, u.BytesSent, u.BytesReceived, u.Forces} {
		row = append(row, plain(only(each), 1))
	}
	up, down := "no limit", "no limit"
	if p.Bandwidth > 0 {
		up, down = percentOf(u.Uplink), percentOf(u.Downlink)
	}
	return append(row, up, down, percentOf(u.Processor), percentOf(u.Disk))
}

// Draw draws the pictures of Report.Draw. The label of the Y axis says that they are simulated, so that a
// picture without a title and its CSV say so too.
func (p Prediction) Draw(dir string, style Style) error {
	if len(p.points) == 0 {
		return nil
	}
	r := p.report()
	caption := p.disturbances() + "; simulated, on a machine for each process"
	var marked []string
	for _, point := range p.points {
		if point.Assumed {
			marked = append(marked, r.settingName(point.Setting))
		}
	}
	const mostNamed = 4
	switch n := len(marked); {
	case n == len(p.points):
		caption += "; each point " + assumed
	case n > mostNamed:
		caption += fmt.Sprintf("; each of %d points, which the table marks, %s", n, assumed)
	case n > 0:
		caption += "; " + assumed + ": " + strings.Join(marked, " / ")
	}
	all := r.pictures()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		picture := all[name]
		picture.Title, picture.Y.Label = picture.Title+", simulated", r.labelled(picture.Y.Label)
		picture.Conditions += strings.Join(append([]string{caption}, p.warnings()...), "; ")
		if err := style.Save(dir, name, picture); err != nil {
			return err
		}
	}
	return r.savePlaces(dir)
}
