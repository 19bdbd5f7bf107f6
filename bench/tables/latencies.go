package tables

import (
	"context"
	"slices"
	"time"

	"paxon/caspaxos"
	"paxon/retransmit"
	"paxon/seasons"
)

// simulateLatencies returns the rows of §3.2 in virtual time.
func simulateLatencies() (rows []Row, err error) {
	return new(runner).latencies(context.Background(), Simulated)
}

// broadcastName is that of a composition in a table.
func broadcastName(variant string) string { return "broadcast " + variant }

func ledAt(name, place string) string { return name + ", leader in " + place }

// tuned are etcd's times by its guide: a heartbeat in the longest round trip, and an election after
// ten of them.
func (r *runner) tuned() Timing {
	longest := time.Duration(float64(r.distances().Longest()) * r.Scale)
	heartbeat := max(10*time.Millisecond, longest.Round(10*time.Millisecond))
	return Timing{Heartbeat: heartbeat, Election: 10 * heartbeat}
}

// wanContenders are those of §3.2, for a longest round trip. With their options no message is sent again
// while its answer may still be in flight, and no process is suspected before its first heartbeat can be
// there.
func (r *runner) wanContenders(from Source, longest time.Duration) []contender {
	changes, options := caspaxos.DefaultOptions(), seasons.OptionsFor(longest)
	for _, c := range []*retransmit.Config{&changes.Retransmit, &options.Retransmit} {
		c.Interval = max(time.Second, 2*longest)
		c.MaxInterval = max(c.MaxInterval, c.Interval)
	}
	all := []contender{
		{name: "CASPaxos", changes: &changes},
		{name: "CASPaxos, as one change", changes: &changes, inOne: true},
	}
	for i, v := range r.variants() {
		if slices.Index(r.variants(), v) == i {
			all = append(all, contender{name: broadcastName(v), variant: v, options: options})
		}
	}
	if from == Machine && r.etcd != nil {
		all = append(all, contender{name: "etcd", timing: new(r.tuned())})
	}
	return all
}

// latencies measures all contenders in turn, each with its leader in each place.
func (r *runner) latencies(ctx context.Context, from Source) (rows []Row, err error) {
	d, scale, repeat := r.distances(), r.Scale, r.Repeat
	if from == Simulated {
		scale, repeat = 1, 1
	}
	scaled := func(t time.Duration) time.Duration { return time.Duration(float64(t) * scale) }
	var contenders []contender // Of the rows, as are the places.
	var places []Places
	for _, c := range r.wanContenders(from, scaled(d.Longest())) {
		for leader, place := range d.Names {
			name := ledAt(c.name, place)
			if c.changes != nil {
				name = c.name
			}
			if c.changes == nil || leader == 0 {
				rows = append(rows, Row{name, from, make([]Cell, len(d.Names))})
				contenders = append(contenders, c)
				places = append(places, Places{
					Region:    d.placed(leader),
					RoundTrip: func(a, b int) time.Duration { return scaled(d.RoundTrip(a, b)) },
				})
			}
		}
	}
	return rows, r.fill(rows, repeat, func(i, _ int) ([]float64, error) {
		values := make([]float64, len(d.Names))
		return values, r.on(ctx, from, contenders[i], places[i], func(l looping) error {
			mean, err := l.latencies(ctx, r.Times)
			for p, took := range mean {
				values[places[i].Region[p]] = milliseconds(time.Duration(float64(took) / scale))
			}
			return err
		})
	})
}
