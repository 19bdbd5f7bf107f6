package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"paxon/internal/wait"
	"paxon/process"
)

// measurement is what a cluster says of one measurement.
type measurement struct {
	before, after map[*remote]reply // begin and end.
	stopped       map[*remote]reply
	lost          map[*remote]usage // Of the children that after lacks.
	loads         []loadResult
	settled       []settledReply
	warmed        warmed
	leaderChanged bool
	crash         *Crash
	outage        *Outage
	traffic       *Traffic
	marks         []mark                  // With Config.Messages.
	placeOf       func(process.ID) string // See run.placer.
}

// measure makes one measurement with a new cluster. The seed is the number of the round, from 0.
func (c *cluster) measure(
	ctx context.Context, warmUp, duration time.Duration, seed uint64,
) (m measurement, err error) {
	if c.leads, err = c.leader(ctx); err != nil {
		return m, err
	}
	traffic, err := c.watchTraffic(ctx)
	if err != nil {
		return m, err
	}
	drain := c.setting.drainTime()
	at, err := c.beginLoads(ctx, seed)
	if err != nil {
		return m, err
	}
	m.placeOf = c.run.placer(c.setting)
	if m.warmed, err = c.warmUp(ctx, warmUp); err != nil {
		return m, err
	}
	if m.before, err = c.begin(ctx, at); err != nil {
		return m, err
	}
	switch {
	case c.run.Messages > 0:
		m.marks, err = c.passMessages(ctx, c.run.Messages)
	case c.setting.Fault != "":
		m.outage, err = c.passFault(ctx, duration, c.run.aftermath(c.setting.Fault, seed == 0))
	case c.run.Lie != nil:
		err = c.passLying(ctx, duration)
	default:
		m.crash, err = c.pass(ctx, duration)
	}
	if err != nil {
		return m, err
	}
	if m.after, err = c.end(ctx, at, duration+2*drain); err != nil {
		return m, err
	}
	if m.lost, err = c.lostCosts(ctx); err != nil {
		return m, err
	}
	stop := request{Do: doStop, GaveUp: m.outage.final()}
	if m.stopped, err = c.every(ctx, "all answers", duration+drain, stop); err != nil {
		return m, err
	}
	after, err := c.agreed(ctx)
	if err != nil {
		return m, err
	}
	m.leaderChanged = after != c.leads && m.crash == nil
	if err := c.settle(ctx, &m, readTimes*(warmUp+m.warmed.extension+duration)+drain); err != nil {
		return m, err
	}
	m.traffic, err = traffic(m.settled[0].Count)
	return m, err
}

// beginLoads begins to broadcast, and returns the processes that have a load.
func (c *cluster) beginLoads(ctx context.Context, seed uint64) (at []process.ID, err error) {
	load := request{Do: doLoad, Seed: seed, Aligned: c.aligned()}
	if load.At, load.Shares, err = c.run.broadcasters(c.setting, c.leads); err != nil {
		return nil, err
	}
	if c.setting.Fault != "" {
		load.At, load.Shares = []process.ID{c.home()}, nil
	}
	if c.client != nil {
		_, err = askOne(ctx, "the load", c.client, load)
	} else {
		_, err = c.ask(ctx, "loads", 0, load)
	}
	return load.At, err
}

// every asks all processes of the operating system the same, also that of the load.
func (c *cluster) every(
	ctx context.Context, what string, extra time.Duration, asked request,
) (map[*remote]reply, error) {
	all := c.alive()
	if c.client != nil {
		all = append(all, c.client)
	}
	replies, err := askAll(ctx, what, extra, all, asked)
	found := map[*remote]reply{}
	for i, r := range replies {
		found[all[i]] = r
	}
	return found, err
}

// pass waits for the measured time, and crashes a process on the way if the configuration says so.
func (c *cluster) pass(ctx context.Context, duration time.Duration) (*Crash, error) {
	kill := c.run.Kill
	if kill == nil {
		return nil, wait.For(ctx, duration)
	}
	begun := time.Now()
	if err := wait.For(ctx, time.Duration(kill.After*float64(duration))); err != nil {
		return nil, err
	}
	now, err := c.agreed(ctx)
	if err != nil {
		return nil, err
	}
	if now == 0 {
		now = c.leads
	}
	for _, r := range c.children {
		if leads := r.nodes[0] == now; leads == (kill.Who == AtLeader) {
			if err := c.keepCosts(ctx, r); err != nil {
				return nil, err
			}
			crash := &Crash{Process: r.nodes[0], At: time.Since(begun).Seconds()}
			r.crash()
			return crash, wait.For(ctx, duration-time.Since(begun))
		}
	}
	return nil, fmt.Errorf("kill %s: expected such a process", kill.Who)
}

// settle waits until everything is delivered everywhere, and compares (B3).
func (c *cluster) settle(ctx context.Context, m *measurement, extra time.Duration) error {
	var given uint64
	for _, r := range m.stopped {
		m.loads = append(m.loads, r.Loads...)
	}
	if m.outage.final() {
		m.settled = []settledReply{{}}
		return nil
	}
	for _, l := range m.loads {
		given += l.Given
	}
	replies, err := c.ask(ctx, "all deliveries", extra, request{Do: doSettle, Given: given})
	if err != nil {
		return err
	}
	for _, r := range replies {
		m.settled = append(m.settled, r.Settled...)
	}
	if len(m.settled) == 0 {
		return errors.New("the only learner was killed: expected a variant with two learners or more")
	}
	return compare(m.settled)
}

// compare says whether all processes delivered the same sequence, with a *DigestError if not.
func compare(settled []settledReply) error {
	for _, s := range settled[1:] {
		if first := settled[0]; s.Digest != first.Digest {
			return &DigestError{s.Process, first.Process, s.Digest, first.Digest}
		}
	}
	return nil
}

// repetition puts together what the processes and the broadcasters measured.
func (m measurement) repetition(s Setting, slice time.Duration) (Repetition, error) {
	r := Repetition{
		LeaderChanged: m.leaderChanged, Crash: m.crash, Outage: m.outage, Traffic: m.traffic,
		Delivered: m.settled[0].Count, Digest: m.settled[0].Digest, Repeated: m.settled[0].Repeated,
		ExtraWarmUp: m.warmed.extension.Seconds(), InFirstWindow: m.warmed.early,
	}
	for _, l := range m.loads {
		if l.Counted <= 0 && !s.uneven() || l.Elapsed <= 0 {
			return r, fmt.Errorf("%v measured %d messages in %v: expected some in more than none",
				l.At, l.Counted, l.Elapsed)
		}
	}
	if err := addLoads(&r, m.loads, s, slice, m.placeOf); err != nil {
		return r, err
	}
	if len(m.marks) > 0 {
		r.Long = &Long{Tenths: tenthsOf(m.marks)}
	}
	m.account(&r, s)
	return r, nil
}

// account adds what the processes have used.
func (m measurement) account(r *Repetition, s Setting) {
	var sum usage
	each := map[process.ID]usage{}
	peaks := map[string]uint64{} // By the members of a child. A restart does not add to the peak.
	add := func(child *remote, after usage, peak uint64) {
		used := after.since(m.before[child].Used)
		sum = sum.plus(used)
		if len(child.nodes) == 1 {
			each[child.nodes[0]] = each[child.nodes[0]].plus(used)
		}
		members := fmt.Sprint(child.nodes)
		peaks[members] = max(peaks[members], peak)
	}
	for child, after := range m.after {
		add(child, after.Used, m.stopped[child].Used.PeakMemory)
	}
	for child, last := range m.lost {
		add(child, last, last.PeakMemory)
	}
	for _, peak := range peaks {
		r.PeakMemory += peak
		r.PeakLargest = max(r.PeakLargest, peak)
	}
	messages := float64(r.Messages)
	r.CPU = sum.CPU.Seconds() / messages * 1e6
	r.AllocatedBytes = float64(sum.AllocBytes) / messages
	r.Allocations = float64(sum.Allocs) / messages * 1e6
	if s.Fsync { // Otherwise a force is none, though it may be counted as one.
		r.Forces = float64(sum.Forces) / messages
	}
	r.WireBytes, r.Packets = float64(sum.WireBytes)/messages, float64(sum.Packets)/messages
	r.Detail = cmp.Or(r.Detail, &Detail{})
	r.EachProcess = costsOfEach(each, messages, s.Fsync)
}
