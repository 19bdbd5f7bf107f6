package identities

import (
	"fmt"
	"slices"

	"paxon/bench"
)

// bucketEnd is the end of the histogram's bucket that begins at so many nanoseconds, in seconds.
func bucketEnd(ns int64) float64 { return float64(ns+max(512, ns/1024)) / 1e9 }

// total is the number of latencies.
func (m measured) total() (n int64) {
	for _, bucket := range m.Latencies {
		n += bucket[1]
	}
	return n
}

// ranked is where the bucket of a latency begins, in nanoseconds. The shortest latency has the rank 1.
func (m measured) ranked(rank int64) (ns int64) {
	for _, bucket := range m.Latencies {
		ns = bucket[0]
		rank -= bucket[1]
		if rank <= 0 {
			break
		}
	}
	return ns
}

// percentiles is I2. A rank that is no whole number may be rounded either way.
func (m measured) percentiles() error {
	total := float64(m.total())
	for _, p := range []struct{ share, stated float64 }{
		{.5, m.P50}, {.99, m.P99}, {.999, m.P999}, {1, m.Max},
	} {
		rank := int64(p.share * total)
		least, most := float64(m.ranked(rank))/1e9, bucketEnd(m.ranked(rank+1))
		if !atMost(least, p.stated) || !atMost(p.stated, most) {
			return fmt.Errorf("I2: the quantile %g is %g s: expected %g to %g s",
				p.share, p.stated, least, most)
		}
	}
	return nil
}

// inFlight is I3. Each message in flight has a slot, whose messages follow each other. Only the first and
// the last one of a slot reach beyond the measured time, so the sum leaves out the longest two for each.
func (m measured) inFlight() error {
	if !m.closed() {
		return nil
	}
	total, flight := m.total(), m.flight()
	if total < m.Messages || total > m.Messages+flight {
		return fmt.Errorf("I3: %d latencies: expected %d, and at most %d more", total, m.Messages, flight)
	}
	left, sum := max(0, total-2*flight), 0.
	for _, bucket := range m.Latencies {
		taken := min(left, bucket[1])
		sum += float64(taken) * float64(bucket[0]) / 1e9
		left -= taken
	}
	if !atMost(sum/m.Elapsed, float64(flight)) {
		return fmt.Errorf("I3: rate times mean latency is %g: expected at most %d", sum/m.Elapsed, flight)
	}
	return nil
}

// distance is I5. The latency of a message without an answer ends with the measurement, so it may be short.
func (m measured) distance() error {
	if m.abandoned() || m.total() <= m.Late {
		return nil
	}
	shortest, trip := bucketEnd(m.ranked(m.Late+1)), m.scene.toMajority(m.setting.Processes)
	if !atMost(trip, shortest) {
		return fmt.Errorf("I5: a latency of %g s: expected at least the round trip of %g s", shortest, trip)
	}
	return nil
}

// leastLatency is I5 for the latency that "× least" divides by.
func leastLatency(scene Scene, p bench.Point) error {
	if p.LatencyRatio == nil {
		return nil
	}
	least, trip := p.P50.Median / *p.LatencyRatio, scene.toMajority(p.Processes)
	if !atMost(trip, least) {
		return fmt.Errorf("I5: the least latency is %g s: expected at least %g s", least, trip)
	}
	return nil
}

// toMajority is the round trip from the load to the nearest majority of so many processes. It holds for any
// leader. A load within a process is in the best place, because the report does not name the process.
func (s Scene) toMajority(processes int) float64 {
	if s.RoundTrips == nil {
		return 0
	}
	var fromEach []float64
	for _, row := range shortestPaths(s.RoundTrips) {
		fromEach = append(fromEach, slices.Sorted(slices.Values(row[:processes]))[processes/2])
	}
	if s.Client {
		return fromEach[s.LoadPlace]
	}
	return slices.Min(fromEach[:processes])
}

// shortestPaths allows for detours that are shorter than a link (Floyd and Warshall).
func shortestPaths(links [][]float64) (paths [][]float64) {
	for _, row := range links {
		paths = append(paths, slices.Clone(row))
	}
	for via := range paths {
		for a := range paths {
			for b := range paths {
				paths[a][b] = min(paths[a][b], paths[a][via]+paths[via][b])
			}
		}
	}
	return paths
}
