package tables

import (
	"time"

	"paxon/bench/rtt"
)

// Places says where the processes of a cluster are, and how far apart.
type Places struct {
	Region    []int // Of each process, by ID − 1.
	RoundTrip func(a, b int) time.Duration
	Dir       string // For a real cluster. It exists, and is empty.
}

// Delay returns the delay of a link between two processes, which are given as ID − 1.
func (p Places) Delay(from, to int) time.Duration {
	return p.RoundTrip(p.Region[from], p.Region[to]) / 2
}

// Patience is how long a client waits for a round of its loop before it repeats the round, if its
// requests may be lost. It is many times what a round takes.
func (p Places) Patience() time.Duration {
	const least, roundTrips = 250 * time.Millisecond, 20
	return least + roundTrips*p.between().Longest()
}

// between has the round trips between the processes, by ID − 1.
func (p Places) between() (m rtt.Matrix) {
	for _, from := range p.Region {
		var row []time.Duration
		for _, to := range p.Region {
			row = append(row, p.RoundTrip(from, to))
		}
		m.Times = append(m.Times, row)
	}
	return m
}

// besideTrip is the round trip between processes on one network.
const besideTrip = time.Millisecond

// beside is three such processes.
func beside() Places {
	return Places{Region: []int{0, 1, 2}, RoundTrip: func(a, b int) time.Duration {
		if a == b {
			return 0
		}
		return besideTrip
	}}
}
