package tables

import (
	"time"

	"paxon/bench/rtt"
)

// Regions is the number of regions. Each has a process with a client beside it.
const Regions = 3

// regionNames are those of §3.2, in the paper's order.
func regionNames() []string { return rtt.CASPaxos().Names }

// ledIn is the name of a row with a leader in a region.
func ledIn(name string, leader int) string { return ledAt(name, regionNames()[leader]) }

// paperEstimates are what the paper expects of round trips alone, with a leader where it was and, in
// the same way, where it was not.
func paperEstimates() []Row { return paperDistances().estimates(Estimate) }

// paperLatencies are the rows of §3.2: milliseconds for one round of the loop.
func paperLatencies() []Row {
	return []Row{
		paperRow("MongoDB 3.6.1", 1086, 1168, 739),
		paperRow("etcd 3.2.13", 679, 718, 339),
		paperRow("Gryadka 1.61.8 (CASPaxos)", 47, 47, 356),
	}
}

// paperWindows are the rows of §3.3: milliseconds without service after the isolation of a leader.
func paperWindows() []Row {
	window := func(name string, seconds float64) Row {
		return Row{Name: name, Source: Paper, Cells: []Cell{{}, {}, one(1e3 * seconds)}}
	}
	return []Row{
		window("Gryadka 1.61.8 (CASPaxos)", 0),
		window("etcd 3.2.13 (Raft)", 1),
		window("CockroachDB 1.1.3 (MultiRaft)", 7),
		window("Riak 2.2.3 (Vertical Paxos)", 8),
		window("Consul 1.0.2 (Raft)", 14),
		window("TiDB 1.1.0 (MultiRaft)", 15),
		window("RethinkDB 2.3.6 (Raft)", 17),
	}
}

func paperRow(name string, values ...float64) Row {
	r := Row{Name: name, Source: Paper}
	for _, v := range values {
		r.Cells = append(r.Cells, one(v))
	}
	return r
}

func milliseconds(d time.Duration) float64 { return float64(d.Nanoseconds()) / 1e6 }
