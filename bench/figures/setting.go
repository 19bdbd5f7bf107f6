package figures

import (
	"paxon/bench"
)

// The names of variants as the paper has them.
const (
	regular = "paxos"
	fast    = "fall"
	noDisk  = "winter+fall"
)

// kilobyte is the payload of all messages.
const kilobyte = 1024

// The models decide ten instances at a time, like the paper. The paper does not tell how many messages an
// instance has.
const (
	threads = 10
	batch   = 10
	plenty  = 100 // Messages on their way at each process that broadcasts: as many as possible.
)

// simulated is a cluster like the paper's, under a closed loop.
func simulated(variant string, processes int, at bench.At) Simulation {
	return Simulation{
		Variant: variant, Processes: processes, Window: threads, Messages: batch, Size: kilobyte,
		At: at, Costs: paperCosts(), Outstanding: plenty,
	}
}

// measured is a cluster of this machine under a closed loop.
func measured(variant string, processes int, at bench.At) bench.Setting {
	return bench.Setting{
		Variant: variant, Processes: processes, Fsync: true, At: at, Size: kilobyte,
		Outstanding: plenty,
	}
}

// processes is how many there are along X.
func processes(s Scale) []int {
	if s == Paper {
		return []int{4, 6, 8, 10, 12, 14, 16, 18, 20}
	}
	return []int{3, 5, 7, 9}
}

// of makes points along X.
func of[T any](xs []T, pointAt func(T) Point) []Point {
	var all []Point
	for _, x := range xs {
		all = append(all, pointAt(x))
	}
	return all
}

// at makes a point of the setting of its scale.
func at(s Scale, x float64, simulated Simulation, measured bench.Setting) Point {
	if s == Paper {
		return Point{X: x, Simulated: &simulated}
	}
	return Point{X: x, Measured: &measured}
}
