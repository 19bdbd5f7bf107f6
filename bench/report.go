package bench

// Report has the results of a run.
type Report struct {
	Conditions Conditions
	Points     []Point   // As in Config.Settings. A curve has one for each rate.
	Failures   []Failure // With Config.KeepGoing.
	partial    []string  // The variants with a partial order whose load has no keys.
	simulated  bool      // It has the points of a Prediction.
}

// Failure is a repetition without a result.
type Failure struct {
	Setting Setting
	Round   int // From 1.
	Err     error
}

// Point has the results of one setting. Each figure is the median of the repetitions, with the least and
// the most. The figures and their units are those of Repetition.
type Point struct {
	Setting            // With all defaults filled in.
	PerSecond   Spread `json:"messagesPerSecond"`
	MBPerSecond Spread `json:"megabytesPerSecond"`
	P50         Spread `json:"latencyP50Seconds"`
	P99         Spread `json:"latencyP99Seconds"`
	P999        Spread `json:"latencyP999Seconds"`
	Max         Spread `json:"latencyMaxSeconds"`
	CPU         Spread `json:"cpuSecondsPerMillion"`
	Allocations Spread `json:"allocationsPerMillion"`
	PeakMemory  Spread `json:"peakMemoryBytes"`
	PeakLargest Spread `json:"peakMemoryLargestBytes"`
	Forces      Spread `json:"forcesPerMessage"`
	WireBytes   Spread `json:"wireBytesPerMessage"`

	// ByPlace has the median of each figure of Detail.ByPlace.
	ByPlace []PlaceLatency `json:"byPlace,omitempty"`

	// Limits and Bandwidths are zero if the setting has a Fault.
	Limits     Limits     `json:"limits,omitzero"`
	Bandwidths Bandwidths `json:"bandwidths,omitzero"`
	// LatencyRatio is the median latency divided by LeastLatency. It is nil unless the load is a closed
	// loop with 1 outstanding, and if LeastLatency is 0. It is also nil with Config.RoundTrip or other
	// machines, whose round trips LeastLatency does not know.
	LatencyRatio *float64 `json:"latencyOverLeast,omitempty"`
	// BandwidthShare is the megabytes a second as a share of MostBandwidth.
	BandwidthShare float64 `json:"bandwidthShare"`

	Repetitions []Repetition `json:"repetitions"`
}

// Repetition is one measurement. Latencies are in seconds. They end when the broadcaster knows the
// position of the message. They begin when the message is sent, or in an open loop when it is due.
type Repetition struct {
	Round       int     `json:"round,omitempty"` // Of the run, from 1.
	Messages    int64   `json:"messages"`        // Answered while measured: writes and reads.
	Elapsed     float64 `json:"elapsedSeconds"`
	PerSecond   float64 `json:"messagesPerSecond"`
	MBPerSecond float64 `json:"megabytesPerSecond"` // Of payload, 10⁶ bytes each.
	P50         float64 `json:"latencyP50Seconds"`
	P99         float64 `json:"latencyP99Seconds"`
	P999        float64 `json:"latencyP999Seconds"`
	Max         float64 `json:"latencyMaxSeconds"`
	// Late is how many messages of an open loop were due and never sent, because the cluster fell behind.
	// Their latency counts up to the end of the measurement, so it is too low.
	Late int64 `json:"late,omitempty"`
	*Detail
	// LatenessP50 and LatenessP99 say how long after they were due the load has sent messages of an open
	// loop, in seconds. This is the part of the latencies that the load itself makes.
	LatenessP50 float64 `json:"latenessP50Seconds,omitempty"`
	LatenessP99 float64 `json:"latenessP99Seconds,omitempty"`
	Long        *Long   `json:"long,omitempty"` // With Config.Messages.
	// ExtraWarmUp is the time that Config.ExtendWarmUp has added, in seconds. InFirstWindow says that the
	// measurement began within the first window of instances, and that the variant is slower there.
	ExtraWarmUp   float64 `json:"extraWarmUpSeconds,omitempty"`
	InFirstWindow bool    `json:"inFirstWindow,omitempty"`
	// Gap is the longest time without an answer.
	Gap Gap `json:"longestGap"`
	// Crash is the process that was killed, if one was. Repeated is how many messages were then applied
	// twice, because the load had sent them again. An application would ignore the second one, and so does
	// Digest.
	Crash    *Crash `json:"crash,omitempty"`
	Repeated uint64 `json:"repeated,omitempty"`
	// Outage is set if the setting has a Fault.
	Outage *Outage `json:"outage,omitempty"`
	// Traffic is set if the setting has a Bandwidth, unless the cluster never came back.
	Traffic *Traffic `json:"traffic,omitempty"`
	// CPU is user and system time, and Allocations is the number of objects, for a million messages. Both
	// are those of all processes, with their loads and readers. A process that was killed or frozen counts
	// with what it had used until then.
	CPU            float64 `json:"cpuSecondsPerMillion"`
	Allocations    float64 `json:"allocationsPerMillion"`
	AllocatedBytes float64 `json:"allocatedBytesPerMessage"`
	// PeakMemory is the peak of resident memory, summed over the processes of the operating system.
	// PeakLargest is the peak of the largest one.
	PeakMemory  uint64 `json:"peakMemoryBytes"`
	PeakLargest uint64 `json:"peakMemoryLargestBytes"`
	// Forces is the number of fsyncs of logs, and WireBytes the bytes written to links. Both are those of
	// all processes, for each message.
	Forces    float64 `json:"forcesPerMessage"`
	WireBytes float64 `json:"wireBytesPerMessage"`
	// Packets counts the messages between the processes of Paxon in the same way, heartbeats included.
	Packets float64 `json:"packetsPerMessage,omitempty"`
	// Delivered is how many messages every process delivered, warm-up included. Digest is a hash of their
	// sequence (xxh3, chained over instances and messages).
	Delivered uint64 `json:"delivered"`
	Digest    string `json:"xxh3"`
	// LeaderChanged says that at the end some process had another leader than at the beginning.
	LeaderChanged bool `json:"leaderChanged"`
}

// Detail is all that a repetition measured, not only some figures of it.
type Detail struct {
	// Latencies has each latency in nanoseconds, to three digits, and how often it was measured.
	Latencies [][2]int64 `json:"latencyHistogramNanoseconds,omitempty"`
	Timeline  []Instant  `json:"timeline,omitempty"`
	// ByPlace has the latencies of each place, and then those of all. A load has it if it has a Mix or names
	// places, if it is spread over Config.Places, or if its variant has a partial order.
	ByPlace []PlaceLatency `json:"byPlace,omitempty"`
	// EachProcess has the costs of each process, in the order of their IDs. It is empty if they all run in
	// one process of the operating system.
	EachProcess []ProcessCosts `json:"eachProcess,omitempty"`
}

// instants are the slices of the time, if there are any.
func (r Repetition) instants() []Instant {
	if r.Detail == nil {
		return nil
	}
	return r.Timeline
}

// pointOf puts a point together from what was measured of a setting, and of the machine meanwhile.
func pointOf(s Setting, all []Repetition, limits Limits, bandwidths Bandwidths) Point {
	p := Point{
		Setting: s, Limits: limits, Bandwidths: bandwidths, Repetitions: all, ByPlace: medianByPlace(all),
		PerSecond:   spreadBy(all, func(r Repetition) float64 { return r.PerSecond }),
		MBPerSecond: spreadBy(all, func(r Repetition) float64 { return r.MBPerSecond }),
		P50:         spreadBy(all, func(r Repetition) float64 { return r.P50 }),
		P99:         spreadBy(all, func(r Repetition) float64 { return r.P99 }),
		P999:        spreadBy(all, func(r Repetition) float64 { return r.P999 }),
		Max:         spreadBy(all, func(r Repetition) float64 { return r.Max }),
		CPU:         spreadBy(all, func(r Repetition) float64 { return r.CPU }),
		Allocations: spreadBy(all, func(r Repetition) float64 { return r.Allocations }),
		PeakMemory:  spreadBy(all, func(r Repetition) float64 { return float64(r.PeakMemory) }),
		PeakLargest: spreadBy(all, func(r Repetition) float64 { return float64(r.PeakLargest) }),
		Forces:      spreadBy(all, func(r Repetition) float64 { return r.Forces }),
		WireBytes:   spreadBy(all, func(r Repetition) float64 { return r.WireBytes }),
	}
	if s.Fault != "" {
		return p
	}
	if least := LeastLatency(s, limits); s.Outstanding == 1 && least > 0 && !s.own() {
		ratio := p.P50.Median / least
		p.LatencyRatio = &ratio
	}
	p.BandwidthShare = p.MBPerSecond.Median * 1e6 / MostBandwidth(s, bandwidths)
	return p
}

// LeastLatency returns the shortest possible time of a broadcast, in seconds. It is a round trip to
// another process, one more if another process than the leader broadcasts, and a forced write with fsync
// on. A cluster of one process needs no round trip. A limited link takes its time for the payload.
func LeastLatency(s Setting, l Limits) float64 {
	trips := 1.0
	switch {
	case s.Processes == 1:
		trips = 0
	case s.At == AtOther || s.At == AtOthers:
		trips = 2
	}
	least := trips * l.RoundTrip.Median
	if s.Bandwidth > 0 {
		least += s.linkRate().Time(s.Size).Seconds()
	}
	if s.Fsync {
		least += l.ForcedWrite.Median
	}
	return least
}

// MostBandwidth returns the most bytes of payload a second that the machine allows. With fsync on, it is
// the bandwidth of one log, while all processes write theirs. With fsync off, each message crosses the
// loopback to all processes except one; a single process copies it. With limited links it is at most what a
// leader can send to all others.
func MostBandwidth(s Setting, b Bandwidths) float64 {
	switch link := s.linkRate().Bytes(); {
	case s.Bandwidth > 0:
		s.Bandwidth = 0
		return min(link/float64(s.Processes-1), MostBandwidth(s, b))
	case s.Fsync:
		return b.ForcedEach.Median
	case s.Processes == 1:
		return b.Copy.Median
	}
	return b.Loopback.Median / float64(s.Processes-1)
}
