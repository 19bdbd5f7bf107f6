package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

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
	marks         []mark // With Config.Messages.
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
	load := request{Do: doLoad, At: c.setting.broadcasters(c.leads), Seed: seed, Aligned: c.aligned()}
	if c.setting.Fault != "" {
		load.At = []process.ID{c.home()}
	}
	if c.client != nil {
		_, err = askOne(ctx, "the load", c.client, load)
	} else {
		_, err = c.ask(ctx, "loads", 0, func(*remote) request { return load })
	}
	if err != nil {
		return m, err
	}
	if m.warmed, err = c.warmUp(ctx, warmUp); err != nil {
		return m, err
	}
	if m.before, err = c.begin(ctx, load.At); err != nil {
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
	if m.after, err = c.end(ctx, load.At, duration+2*drain); err != nil {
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

// every asks all processes of the operating system the same, also that of the load.
func (c *cluster) every(
	ctx context.Context, what string, extra time.Duration, asked request,
) (map[*remote]reply, error) {
	all := c.alive()
	if c.client != nil {
		all = append(all, c.client)
	}
	replies, err := askAll(ctx, what, extra, all, func(*remote) request { return asked })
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
	replies, err := c.ask(ctx, "all deliveries", extra, func(*remote) request {
		return request{Do: doSettle, Given: given}
	})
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
	all, lateness := NewHistogram(), NewHistogram()
	for _, l := range m.loads {
		if l.Counted <= 0 || l.Elapsed <= 0 {
			return r, fmt.Errorf("%v measured %d messages in %v: expected some in more than none",
				l.At, l.Counted, l.Elapsed)
		}
		if err := UnpackHistogram(all, l.Latency); err != nil {
			return r, err
		}
		if err := UnpackHistogram(lateness, l.Lateness); err != nil {
			return r, err
		}
		r.Messages += l.Counted
		r.Late += l.Late
		r.PerSecond += float64(l.Counted) / l.Elapsed.Seconds()
		r.Elapsed = max(r.Elapsed, l.Elapsed.Seconds())
		if l.Gap.Seconds > r.Gap.Seconds {
			r.Gap = l.Gap
		}
	}
	if len(m.marks) > 0 {
		r.Long = &Long{Tenths: tenthsOf(m.marks)}
	}
	r.MBPerSecond = r.PerSecond * float64(s.Size) / 1e6
	r.P50, r.P99 = Quantile(all, 50), Quantile(all, 99)
	r.P999, r.Max = Quantile(all, 99.9), Quantile(all, 100)
	r.Detail = &Detail{Latencies: PackHistogram(all)}
	if s.Rate > 0 {
		r.LatenessP50, r.LatenessP99 = Quantile(lateness, 50), Quantile(lateness, 99)
	}
	m.account(&r, s)
	var err error
	r.Timeline, err = m.timeline(slice)
	return r, err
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

// timeline adds up the slices of all loads.
func (m measurement) timeline(width time.Duration) ([]Instant, error) {
	var all []Instant
	if len(m.loads) == 1 && len(m.loads[0].Counts) > 0 { // A setting with a fault has one load.
		for i, n := range m.loads[0].Counts {
			seconds := width.Seconds()
			all = append(all, Instant{From: float64(i) * seconds, PerSecond: float64(n) / seconds})
		}
		return all, nil
	}
	for i := 0; ; i++ {
		sum, found := NewHistogram(), false
		for _, l := range m.loads {
			if i < len(l.Slices) {
				found = true
				if err := UnpackHistogram(sum, l.Slices[i]); err != nil {
					return nil, err
				}
			}
		}
		if !found {
			return all, nil
		}
		all = append(all, instant(sum, time.Duration(i)*width, width))
	}
}

func instant(h *hdrhistogram.Histogram, from, width time.Duration) Instant {
	n := Instant{From: from.Seconds(), PerSecond: float64(h.TotalCount()) / width.Seconds()}
	if h.TotalCount() > 0 {
		n.P50, n.P99, n.Max = Quantile(h, 50), Quantile(h, 99), Quantile(h, 100)
	}
	return n
}
