package bench

import (
	"context"
	"errors"
	"slices"
	"time"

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
	// A load of one's own has at least so many, because they are divided among places and kinds.
	ownAnswers = 1000
	// Up to so many processes have the failure detector of a real run.
	smallCluster = 25
)

// trial is one simulated run of a point.
type trial struct {
	*predictor
	setting  Setting
	cluster  *model.Cluster
	hop      time.Duration // See model.Costs.
	longest  time.Duration // Of the round trips.
	inFlight int64         // Of all closed loops, 0 for open ones.
	clients  []*simulatedClient

	// These count from the beginning of the warm-up, and then from that of the measured time.
	from    time.Duration
	answers int64
	last    time.Duration // When the last one came.
}

// simulatedClient is the load of one broadcaster.
type simulatedClient struct {
	tally
	source  *source
	end     func()
	lost    bool // With its place.
	hasRead bool // A read was answered, also in the warm-up.
}

// simulate runs a point on machines with some costs.
func (p *predictor) simulate(ctx context.Context, s Setting, costs model.Costs) (predicted, error) {
	t := &trial{predictor: p, setting: s, hop: costs.Hop, longest: p.run.longest(s.Processes)}
	variant, options := p.run.variant(s), p.options(s, t.longest)
	patience := time.Minute + leastTrips*t.longest + max(0, s.drainTime())
	if p.run.Kill != nil { // The cluster may never come back, which is a result.
		patience += p.run.Duration
	}
	var err error
	t.cluster, err = model.Start(ctx, model.Config{
		Variant: variant, Options: options, Processes: s.Processes, Costs: costs, Fsync: s.Fsync, TLS: s.TLS,
		Reads: s.Mix.Reads > 0, Bandwidth: s.linkRate(), RoundTrip: p.run.RoundTrip, Progress: p.Passed,
		Patience: patience,
	}, max(steady/2, options.Omega.Timeout/8)+t.longest)
	if err != nil {
		return predicted{}, err
	}
	changes, err := t.warmUp(ctx, variant.Permission && !p.FixedWarmUp)
	if err != nil {
		return predicted{}, err
	}
	point := predicted{
		Setting: s, Suspicion: options.Omega.Timeout.Seconds(),
		NoFastFailover: options.Omega.Failover == omega.ByTimeout,
		InFirstWindow:  variant.Permission && t.cluster.Instances() <= s.Window,
	}
	before := t.cluster.Used()
	measured, err := t.measure(ctx)
	if err != nil {
		return predicted{}, err
	}
	point.LeaderChanged = t.cluster.LeaderChanges() > changes && measured.Crash == nil
	point.count(measured)
	point.account(before, t.cluster.Used(), t.cluster.Now()-t.from)
	if measured.Crash != nil && measured.Gap.Open { // The cluster may answer nothing any more.
		return point, nil
	}
	return point, t.checkReads(ctx)
}

// checkReads returns an error if the reads of a client never end, because the figures would silently lack
// them. A short run may not tell, so it goes on until a read is answered or many should have been.
func (t *trial) checkReads(ctx context.Context) error {
	for _, c := range t.clients {
		if c.hasRead || c.lost || c.source.reads == 0 {
			continue
		}
		late := t.cluster.Alarm(time.Second + leastTrips*t.longest)
		many := 100 / t.setting.Mix.Reads * float64(leastAnswers*len(t.clients))
		err := t.cluster.Run(ctx, func() bool { return c.hasRead || late() && float64(t.answers) > many })
		if err != nil {
			return err
		}
		if !c.hasRead {
			return errors.New("writes were answered, but no read: expected a variant with linearizable reads")
		}
	}
	return nil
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

// warmUp begins the loads, and returns the changes of leader before that. A load stays where it begins, so
// the changes in the warm-up matter too.
func (t *trial) warmUp(ctx context.Context, afterFirstWindow bool) (changes int, err error) {
	s, c := t.setting, t.cluster
	at, divided, err := t.run.broadcasters(s, c.Leader())
	if err == nil && afterFirstWindow {
		err = t.passFirstWindow(ctx, at[0])
	}
	if err != nil {
		return 0, err
	}
	changes, t.inFlight = c.LeaderChanges(), int64(s.Outstanding*len(at))
	if t.Slow != nil && t.Slow.After == 0 {
		t.slowDown()
	}
	for i := range at {
		t.offer(newSource(s, at, i, divided, 0, t.run.Payload))
	}
	t.begin(0)
	if s.At.moves() { // Its stages count from the planned end of the warm-up.
		return changes, c.Pass(ctx, t.run.WarmUp)
	}
	return changes, t.pass(ctx, t.ends(t.run.WarmUp, t.FixedWarmUp, warmUpEffort, warmUpTurns, leastAnswers))
}

// passFirstWindow broadcasts single short messages. A variant with permission for fast writes has none for
// the first window of instances, which a heavy load would take long to pass.
func (t *trial) passFirstWindow(ctx context.Context, at process.ID) error {
	all, answered := int(t.setting.Window)+1, 0
	t.cluster.Offer(at, model.Load{
		Size: MinSize, Room: 1, Next: model.Burst(all),
		Answered: func(_ time.Duration, messages int) { answered += messages },
	})
	return t.cluster.Run(ctx, func() bool { return answered == all })
}

// offer begins the load of a source. As in a real run, it is a client of its process if it has a place of its
// own, or if it must outlive that process.
func (t *trial) offer(from *source) {
	s, client := t.setting, &simulatedClient{source: from}
	take := func(kind Kind) func(time.Duration, int) {
		return func(latency time.Duration, messages int) {
			_ = client.record(kind, latency, messages) // It refuses only a negative latency.
			client.hasRead = client.hasRead || kind == Read
			if kind != Stable {
				t.answers, t.last = t.answers+int64(messages), t.cluster.Now()
				_ = client.answer(t.last-t.from, latency, messages) // Likewise.
			}
		}
	}
	load := model.Load{
		Size: s.Size, Room: s.mostOutstanding(),
		Answered: take(Delivered), Read: take(Read),
		Make: func() (model.Request, error) {
			if s.Mix.Keyed {
				return from.take(make([]byte, s.Size))
			}
			return from.take(nil)
		},
	}
	if t.run.variant(s).Preordered {
		load.Stable = take(Stable)
	}
	if from.pace != nil {
		load.Next = func() time.Duration { return from.pace.next }
	}
	if t.run.hasClient() {
		load.Away = func(to process.ID) time.Duration { return t.hop + t.distance(from.self, to) }
	}
	client.end = t.cluster.Offer(from.self, load)
	t.clients = append(t.clients, client)
}

// distance is half the round trip between the client of a broadcaster and a process.
func (t *trial) distance(of, to process.ID) time.Duration {
	switch {
	case t.run.RoundTrip == nil:
		return 0
	case t.run.Client:
		return t.run.RoundTrip(t.run.LoadPlace, memberOf(to)) / 2
	}
	return t.run.RoundTrip(memberOf(of), memberOf(to)) / 2
}

// begin counts the answers anew, with a timeline of slices of a width, unless that is 0.
func (t *trial) begin(slice time.Duration) {
	t.from, t.answers = t.cluster.Now(), 0
	for _, c := range t.clients {
		c.tally = tally{timeline: timeline{width: slice}}
	}
}

// measure lets the measured time pass, and returns what the loads have seen in it.
func (t *trial) measure(ctx context.Context) (r Repetition, err error) {
	s := t.setting
	t.begin(t.run.Timeline)
	if t.run.Kill != nil || t.Slow != nil && t.Slow.After > 0 || s.At.moves() {
		r.Crash, err = t.passFaults(ctx)
	} else {
		least := int64(leastAnswers)
		if s.own() {
			least = ownAnswers
		}
		fixed := t.FixedDuration || t.run.Timeline > 0
		over := t.ends(t.run.Duration, fixed, measuredEffort, measuredTurns, least)
		err = t.pass(ctx, func() bool { return over() && t.answers > 0 })
	}
	if err != nil {
		return r, err
	}
	var loads []loadResult
	for _, c := range t.clients {
		l := c.finish(c.source.self, t.cluster.Now()-t.from)
		if c.lost {
			l.Gap = Gap{}
		}
		loads = append(loads, l)
	}
	err = addLoads(&r, loads, s, t.run.Timeline, t.run.placer(s))
	return r, err
}

// ends returns the condition for the end of a time that begins now. Unless the time is fixed, a closed loop
// gets some turns of answers, and an open one some answers.
func (t *trial) ends(d time.Duration, fixed bool, effort uint64, turns, answers int64) func() bool {
	c := t.cluster
	passed := c.Alarm(d)
	if fixed {
		return passed
	}
	least, many := turns*t.inFlight, turns*t.inFlight
	if t.inFlight == 0 {
		least, many = answers, manyAnswers
	}
	spent, soonest := c.Effort()+effort, c.Now()+leastTrips*t.longest
	return func() bool {
		return passed() && t.answers >= least ||
			c.Effort() >= spent && t.answers >= many && c.Now() >= soonest
	}
}

// pass runs until a condition holds. Answers come in bursts, so it goes on to the end of the next one. In a
// closed loop, the answers are then a multiple of the messages in flight (B2).
func (t *trial) pass(ctx context.Context, until func() bool) error {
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

// passFaults lets exactly the measured time pass, with the faults on the way. Afterwards no answer may come.
func (t *trial) passFaults(ctx context.Context) (crash *Crash, err error) {
	c, kill := t.cluster, t.run.Kill
	after := func(share float64) time.Duration { return time.Duration(share * float64(t.run.Duration)) }
	over := c.Alarm(t.run.Duration)
	if t.Slow != nil && t.Slow.After > 0 {
		c.At(after(t.Slow.After), t.slowDown)
	}
	if kill != nil {
		if err := c.Pass(ctx, after(kill.After)); err != nil {
			return nil, err
		}
		if crash, err = t.kill(string(kill.Who)); err != nil {
			return nil, err
		}
	}
	return crash, c.Run(ctx, over)
}

func (t *trial) slowDown() {
	for _, p := range t.run.named(string(t.Slow.Who), t.setting.Processes, t.cluster.Leader()) {
		t.cluster.Slow(p, t.Slow.Times)
	}
}

// kill ends a process, or all processes and clients of a place.
func (t *trial) kill(who string) (*Crash, error) {
	struck := t.run.named(who, t.setting.Processes, t.cluster.Leader())
	crash := &Crash{Process: struck[0], At: (t.cluster.Now() - t.from).Seconds()}
	if !At(who).isWord() && slices.Contains(t.run.Places, who) {
		crash.Place = who
	}
	for _, c := range t.clients {
		c.lost = t.run.placeOfLoad(c.source.self) == crash.Place
		if c.lost {
			c.end()
		}
	}
	if !slices.ContainsFunc(t.clients, func(c *simulatedClient) bool { return !c.lost }) {
		return nil, wrong("kill", who, "a load in another place too, as with --at all")
	}
	for _, p := range struck {
		t.cluster.Kill(p, crash.Place != "")
	}
	return crash, nil
}
