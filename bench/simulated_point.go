package bench

import (
	"context"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"paxon/bench/internal/model"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

const (
	// A time that is not fixed ends after so much of model.Cluster.Effort, which takes about a second.
	warmUpEffort, measuredEffort = 250_000, 750_000
	// But it lasts for so many of the longest round trips.
	leastTrips = 20
	// A closed loop has at least so many answers for each message in flight.
	warmUpTurns, measuredTurns = 2, 4
	// An open loop has at least so many answers, and so many before its time ends early.
	leastAnswers, manyAnswers = 20, 2000
	// Up to so many processes have the failure detector of a real run.
	smallCluster = 25
)

// trial is one simulated run of a point.
type trial struct {
	setting  Setting
	cluster  *model.Cluster
	longest  time.Duration // Of the round trips.
	inFlight int64         // Of all closed loops, 0 for open ones.

	// These count from the beginning of the warm-up, and then from that of the measured time.
	answers   int64
	last      time.Duration // When the last one came.
	latencies *hdrhistogram.Histogram
}

// simulate runs a point on machines with some costs.
func (p *predictor) simulate(ctx context.Context, s Setting, costs model.Costs) (predicted, error) {
	t := &trial{setting: s, longest: p.run.longest(s.Processes), latencies: NewHistogram()}
	variant, options := p.run.variant(s), p.options(s, t.longest)
	var err error
	t.cluster, err = model.Start(ctx, model.Config{
		Variant: variant, Options: options, Processes: s.Processes, Costs: costs, Fsync: s.Fsync, TLS: s.TLS,
		Bandwidth: s.linkRate(), RoundTrip: p.run.RoundTrip, Progress: p.Passed,
		Patience: time.Minute + leastTrips*t.longest + max(0, s.drainTime()),
	}, max(steady/2, options.Omega.Timeout/8)+t.longest)
	if err == nil && variant.Permission && !p.FixedWarmUp {
		err = t.passFirstWindow(ctx)
	}
	if err != nil {
		return predicted{}, err
	}
	changes := t.cluster.LeaderChanges() // The load stays where it begins, so those of the warm-up count too.
	t.offer()
	if err := t.pass(ctx, t.ends(p.run.WarmUp, p.FixedWarmUp, warmUpEffort, warmUpTurns)); err != nil {
		return predicted{}, err
	}
	point := predicted{
		Setting: s, Suspicion: options.Omega.Timeout.Seconds(),
		NoFastFailover: options.Omega.Failover == omega.ByTimeout,
		InFirstWindow:  variant.Permission && t.cluster.Instances() <= s.Window,
	}
	begun, before := t.cluster.Now(), t.cluster.Used()
	over := t.ends(p.run.Duration, p.FixedDuration, measuredEffort, measuredTurns)
	if err := t.pass(ctx, func() bool { return over() && t.answers > 0 }); err != nil {
		return predicted{}, err
	}
	point.LeaderChanged = t.cluster.LeaderChanges() > changes
	point.count(t.answers, t.latencies, t.cluster.Now()-begun)
	point.account(before, t.cluster.Used(), t.cluster.Now()-begun)
	return point, nil
}

// options are those of a real run. But the heartbeats and probes of 99 processes would take most of the time
// of a simulation. So by default a large cluster has no probes, and only as many heartbeats as one of 25.
func (p *predictor) options(s Setting, longest time.Duration) seasons.Options {
	if p.run.Suspicion > 0 {
		return s.options(longest, p.run.Suspicion)
	}
	slower := (s.Processes*s.Processes-1)/(smallCluster*smallCluster) + 1
	o := s.options(longest, max(time.Duration(slower)*suspicion, suspectedAfter*longest))
	if s.Processes > smallCluster {
		o.Omega.Failover = omega.ByTimeout
	}
	return o
}

// passFirstWindow broadcasts single short messages. A variant with permission for fast writes has none for
// the first window of instances, which a heavy load would take long to pass.
func (t *trial) passFirstWindow(ctx context.Context) error {
	s := t.setting
	all, sent := int64(s.Window)+1, int64(0)
	t.cluster.Offer(s.broadcasters(t.cluster.Leader())[0], model.Load{
		Size: MinSize, Room: 1, Answered: t.answered,
		Next: func() time.Duration {
			if sent++; sent > all {
				return model.Never
			}
			return 0
		},
	})
	return t.cluster.Run(ctx, func() bool { return t.answers == all })
}

// offer begins the loads.
func (t *trial) offer() {
	s := t.setting
	at := s.broadcasters(t.cluster.Leader())
	t.inFlight = int64(s.Outstanding * len(at))
	for i, id := range at {
		load := model.Load{Size: s.Size, Room: s.mostOutstanding(), Answered: t.answered}
		if s.Rate > 0 {
			times := s.pace(i, len(at), 0)
			load.Next = func() time.Duration {
				defer times.advance()
				return times.next
			}
		}
		t.cluster.Offer(id, load)
	}
}

func (t *trial) answered(latency time.Duration, messages int) {
	t.answers, t.last = t.answers+int64(messages), t.cluster.Now()
	_ = RecordAll(t.latencies, latency, messages) // It refuses only a negative latency.
}

// ends returns the condition for the end of a time that begins now.
func (t *trial) ends(d time.Duration, fixed bool, effort uint64, turns int64) func() bool {
	c := t.cluster
	passed := c.Alarm(d)
	if fixed {
		return passed
	}
	least, many := turns*t.inFlight, turns*t.inFlight
	if t.inFlight == 0 {
		least, many = leastAnswers, manyAnswers
	}
	spent, soonest := c.Effort()+effort, c.Now()+leastTrips*t.longest
	return func() bool {
		return passed() && t.answers >= least ||
			c.Effort() >= spent && t.answers >= many && c.Now() >= soonest
	}
}

// pass counts the answers anew until a condition holds. Answers come in bursts, so it goes on to the end of
// the next one. In a closed loop, the answers are then a multiple of the messages in flight (B2).
func (t *trial) pass(ctx context.Context, until func() bool) error {
	t.answers = 0
	t.latencies.Reset()
	if err := t.cluster.Run(ctx, until); err != nil {
		return err
	}
	burst := max(1, t.inFlight)
	if t.last == t.cluster.Now() && t.answers%burst == 0 {
		return nil
	}
	whole := (t.answers/burst + 1) * burst
	return t.cluster.Run(ctx, func() bool { return t.answers >= whole })
}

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

	Each []predictedProcess `json:"eachProcess"`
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

func (p *predicted) count(answers int64, latencies *hdrhistogram.Histogram, elapsed time.Duration) {
	p.Messages, p.Elapsed = answers, float64(elapsed)/1e9
	p.PerSecond = float64(answers) / p.Elapsed
	p.MBPerSecond = p.PerSecond * float64(p.Size) / 1e6
	p.P50, p.P99 = Quantile(latencies, 50), Quantile(latencies, 99)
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

// repetition has the figures that curves and pictures need.
func (p *predicted) repetition() Repetition {
	return Repetition{
		Messages: p.Messages, Elapsed: p.Elapsed, PerSecond: p.PerSecond, P50: p.P50, P99: p.P99,
		InFirstWindow: p.InFirstWindow,
	}
}
