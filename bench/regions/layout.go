package regions

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"paxon/bench/rtt"
	"paxon/seasons"
)

// MaxPlaces bounds the places. The time of a survey grows with about the fourth power of their number.
const MaxPlaces = 7

// leastDistance is far above the nanoseconds by which runs order events and count fsyncs.
const leastDistance = 10 * time.Microsecond

// Check returns an error if the places cannot be surveyed.
func Check(m rtt.Matrix) error {
	if n := len(m.Names); n < rtt.MinPlaces || n > MaxPlaces {
		return fmt.Errorf("%d places: expected %d to %d; list only the places that get a process", n,
			rtt.MinPlaces, MaxPlaces)
	}
	for b := range m.Names {
		for a := range b {
			if m.RoundTrip(a, b) < leastDistance {
				return fmt.Errorf("a round trip of %v between %s and %s: expected at least %v; numbers "+
					"without a unit are milliseconds",
					m.RoundTrip(a, b), m.Names[a], m.Names[b], leastDistance)
			}
		}
	}
	return nil
}

// ErrDisks is why a variant with shared disks cannot run in places.
var ErrDisks = errors.New("its shared disks are in none of the places: expected a variant without summer")

// ErrTable is why a variant with a table of counters cannot.
var ErrTable = errors.New("its processes share the memory of one machine: expected a variant without table")

// Fits returns an error unless a variant can have equally many processes in each of so many places.
func Fits(v seasons.Variant, places int) error {
	processes := v.Roles.Processes(places)
	switch {
	case v.Disks:
		return ErrDisks
	case v.Rows:
		return ErrTable
	case processes%places != 0:
		return fmt.Errorf("%d processes in %d places: expected equally many in each, as in %s", processes,
			places, withClients(places))
	}
	return v.Check(processes)
}

// Layout puts processes into places.
type Layout struct {
	rtt.Matrix
	// Order has the places of p1, p2 and so on. Further processes begin again at its first place.
	Order []int
}

// layouts has a layout for each place of p1, which leads. The others are numbered by their distance from p1,
// because seasons that pick a quorum prefer low numbers.
func layouts(m rtt.Matrix) (all []Layout) {
	for leader, distance := range m.Times {
		order := []int{leader}
		for place := range m.Names {
			if place != leader {
				order = append(order, place)
			}
		}
		slices.SortStableFunc(order[1:], func(a, b int) int { return cmp.Compare(distance[a], distance[b]) })
		all = append(all, Layout{m, order})
	}
	return all
}

// Leader is the name of the leader's place.
func (l Layout) Leader() string { return l.Names[l.Order[0]] }

// way is the time that messages take along some places. A process reaches itself at once.
func (l Layout) way(places ...int) (sum time.Duration) {
	for i, to := range places[1:] {
		if from := places[i]; from != to {
			sum += l.RoundTrip(from, to) / 2
		}
	}
	return sum
}
