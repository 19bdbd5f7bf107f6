package bench

import (
	"time"

	"paxon/bench/internal/model"
	"paxon/process"
)

// The resources of a machine, and what limits a load that fills none of them.
const (
	uplink    = "uplink"
	downlink  = "downlink"
	processor = "processor"
	disk      = "disk"

	roundTrips  = "round trips"
	offeredRate = "the offered rate"
)

// fullShare is the share of the time from which a busy resource counts as the bottleneck.
const fullShare = 0.9

// predicted is a simulated point. Latencies are in seconds, and count from when a message was due.
type predicted struct {
	Setting
	Suspicion   float64    `json:"suspicionSeconds"`
	Messages    int64      `json:"messages"`
	Elapsed     float64    `json:"virtualSeconds"`
	PerSecond   float64    `json:"messagesPerSecond"`
	MBPerSecond float64    `json:"megabytesPerSecond"`
	P50         float64    `json:"latencyP50Seconds"`
	P99         float64    `json:"latencyP99Seconds"`
	WireBytes   float64    `json:"wireBytesPerMessage"`
	Bottleneck  bottleneck `json:"bottleneck"`
	// Assumed says that the figures follow from the costs of the machines, and not from links and distances.
	Assumed bool `json:"followsFromAssumedCosts"`
	// LeaderChanged says that a process has changed its leader since the load began.
	LeaderChanged  bool `json:"leaderChanged"`
	InFirstWindow  bool `json:"inFirstWindow,omitempty"`
	NoFastFailover bool `json:"noFastFailover,omitempty"`

	// These are as in a Repetition.
	Crash    *Crash         `json:"crash,omitempty"`
	Gap      Gap            `json:"longestGap,omitzero"` // Only with a Crash.
	ByPlace  []PlaceLatency `json:"byPlace,omitempty"`
	Timeline []Instant      `json:"timeline,omitempty"`

	Each []predictedProcess `json:"eachProcess"`

	measured Repetition // For curves, tables and pictures.
}

// bottleneck is what limits a point. It has a process if the resource is one of a machine.
type bottleneck struct {
	Resource string     `json:"resource"`
	Process  process.ID `json:"process,omitempty"`
	Share    float64    `json:"busyShare,omitempty"`
}

// predictedProcess is what a process uses for each message, and the shares of the time in which it is busy.
type predictedProcess struct {
	Process         process.ID `json:"process"`
	PacketsSent     float64    `json:"packetsSentPerMessage"`
	PacketsReceived float64    `json:"packetsReceivedPerMessage"`
	BytesSent       float64    `json:"bytesSentPerMessage"`
	BytesReceived   float64    `json:"bytesReceivedPerMessage"`
	Forces          float64    `json:"forcesPerMessage"`
	Uplink          float64    `json:"uplinkShare"`
	Downlink        float64    `json:"downlinkShare"`
	Processor       float64    `json:"processorShare"`
	Disk            float64    `json:"diskShare"`
}

// count takes the figures of the loads.
func (p *predicted) count(r Repetition) {
	r.InFirstWindow = p.InFirstWindow
	p.Messages, p.Elapsed, p.PerSecond, p.MBPerSecond = r.Messages, r.Elapsed, r.PerSecond, r.MBPerSecond
	p.P50, p.P99, p.ByPlace, p.Timeline, p.measured = r.P50, r.P99, r.ByPlace, r.Timeline, r
	p.Crash = r.Crash
	if r.Crash != nil {
		p.Gap = r.Gap
	}
}

func (p *predicted) account(before, after []model.Usage, elapsed time.Duration) {
	each := func(a, b int64) float64 { return float64(b-a) / float64(p.Messages) }
	share := func(a, b time.Duration) float64 { return float64(b-a) / float64(elapsed) }
	var wire int64
	for i, b := range after {
		a := before[i]
		wire += b.BytesSent - a.BytesSent
		p.Each = append(p.Each, predictedProcess{
			Process: process.ID(i + 1), Forces: each(a.Fsyncs, b.Fsyncs),
			PacketsSent: each(a.PacketsSent, b.PacketsSent), BytesSent: each(a.BytesSent, b.BytesSent),
			PacketsReceived: each(a.PacketsReceived, b.PacketsReceived),
			BytesReceived:   each(a.BytesReceived, b.BytesReceived),
			Uplink:          share(a.Uplink, b.Uplink), Downlink: share(a.Downlink, b.Downlink),
			Processor: share(a.Processor, b.Processor), Disk: share(a.Disk, b.Disk),
		})
	}
	p.WireBytes, p.Bottleneck = each(0, wire), p.limit()
}

// limit finds the bottleneck. A busy processor or disk takes more messages at a time, and a link cannot. So a
// full link comes first.
func (p *predicted) limit() bottleneck {
	if link := p.busiest(uplink, downlink); link.Share >= fullShare {
		return link
	}
	if p.Rate > 0 && !p.fallsBehind() {
		return bottleneck{Resource: offeredRate}
	}
	for _, resource := range []string{processor, disk} {
		if most := p.busiest(resource); most.Share >= fullShare {
			return most
		}
	}
	return bottleneck{Resource: roundTrips}
}

// fallsBehind reports whether the queue of an open loop grows. Just above the rate of a link it grows so
// slowly that the count of answers does not tell, but that link never rests.
func (p *predicted) fallsBehind() bool {
	const restless = 0.999
	neverRests := p.Rate > 0 && p.busiest(uplink, downlink).Share >= restless
	if p.Crash != nil && p.Crash.Place != "" { // A part of the load is lost.
		return neverRests
	}
	return neverRests || !keptUp(float64(p.Messages), p.Rate*p.Elapsed)
}

// busiest finds the process that has one of some resources most in use.
func (p *predicted) busiest(resources ...string) (most bottleneck) {
	for _, u := range p.Each {
		shares := map[string]float64{
			uplink: u.Uplink, downlink: u.Downlink, processor: u.Processor, disk: u.Disk,
		}
		for _, resource := range resources {
			if most.Process == 0 || shares[resource] > most.Share {
				most = bottleneck{resource, u.Process, shares[resource]}
			}
		}
	}
	return most
}
