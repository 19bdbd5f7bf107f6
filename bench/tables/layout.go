package tables

import "time"

// Layout has the places of the processes of a real cluster, and the distances between them.
type Layout struct {
	Region    [Regions]int // Of each process, by ID − 1.
	RoundTrip func(a, b int) time.Duration
	Dir       string // Exists, and is empty.
}

// Delay returns the delay of a link between two processes, which are given as ID − 1.
func (l Layout) Delay(from, to int) time.Duration {
	return l.RoundTrip(l.Region[from], l.Region[to]) / 2
}

// Patience is how long a client waits for a round of its loop before it repeats the round, if its
// requests may be lost. It is many times what a round takes.
func (l Layout) Patience() time.Duration {
	return patience(max(l.RoundTrip(0, 1), l.RoundTrip(1, 2), l.RoundTrip(2, 0)))
}

// Places returns the same layout as Places.
func (l Layout) Places() Places { return Places{l.Region[:], l.RoundTrip, l.Dir} }

// Places is a Layout for any number of processes.
type Places struct {
	Region    []int // Of each process, by ID − 1.
	RoundTrip func(a, b int) time.Duration
	Dir       string // Exists, and is empty.
}

// Delay returns the delay of a link between two processes, which are given as ID − 1.
func (p Places) Delay(from, to int) time.Duration {
	return p.RoundTrip(p.Region[from], p.Region[to]) / 2
}

// Patience is that of a Layout.
func (p Places) Patience() time.Duration {
	longest := time.Duration(0)
	for _, a := range p.Region {
		for _, b := range p.Region {
			longest = max(longest, p.RoundTrip(a, b))
		}
	}
	return patience(longest)
}

func patience(longest time.Duration) time.Duration {
	const least, roundTrips = 250 * time.Millisecond, 20
	return least + roundTrips*longest
}

// layoutOf is three processes in regions at a scale of the paper's distances, or with no regions
// beside each other.
func layoutOf(regions *[Regions]int, scale float64, dir string) Layout {
	l := Layout{Dir: dir, RoundTrip: func(a, b int) time.Duration {
		return time.Duration(float64(roundTrip(a, b)) * scale)
	}}
	if regions == nil {
		l.Region = [Regions]int{0, 1, 2}
		l.RoundTrip = beside
		return l
	}
	l.Region = *regions
	return l
}

// beside is the round trip between processes on one network.
func beside(a, b int) time.Duration {
	if a == b {
		return 0
	}
	return time.Millisecond
}
