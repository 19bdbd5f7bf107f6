package identities

import (
	"fmt"

	"paxon/bench"
)

// measured is one repetition with all that its identities depend on.
type measured struct {
	scene   Scene
	setting bench.Setting
	bench.Repetition
}

// loads is the number of broadcasters. Each has its own clock.
func (m measured) loads() int {
	switch {
	case m.setting.Fault != "":
		return 1
	case m.setting.At == bench.AtAll:
		return m.setting.Processes
	case m.setting.At == bench.AtOthers:
		return m.setting.Processes - 1
	}
	return 1
}

// flight is the most messages in flight of all closed loops together.
func (m measured) flight() int64 { return int64(m.loads() * m.setting.Outstanding) }

func (m measured) closed() bool { return m.setting.Rate == 0 }

func (m measured) even() bool { return !m.closed() && !m.setting.Poisson }

// abandoned reports whether the client gave up, so that some messages have no answer.
func (m measured) abandoned() bool { return m.Outage != nil && m.Outage.After.Gap.Open }

// count is I1. Each load measures for at least the duration, and for at most Elapsed.
func (m measured) count() error {
	duration, count := m.scene.Duration.Seconds(), float64(m.Messages)
	shortest := duration
	if m.loads() == 1 {
		shortest = m.Elapsed
	}
	switch {
	case !atMost(duration, m.Elapsed):
		return fmt.Errorf("I1: the measured time is %g s: expected at least %g s", m.Elapsed, duration)
	case !atMost(count/m.Elapsed, m.PerSecond) || !atMost(m.PerSecond, count/shortest):
		return fmt.Errorf("I1: %g messages/s for %g s: expected %g messages", m.PerSecond, m.Elapsed, count)
	case !equal(m.MBPerSecond*1e6, m.PerSecond*float64(m.setting.Size)):
		return fmt.Errorf("I1: %g MB/s: expected %g messages/s times the size", m.MBPerSecond, m.PerSecond)
	case !m.abandoned() && m.Delivered < uint64(m.Messages):
		return fmt.Errorf("I1: %d messages have an answer, but %d are delivered", m.Messages, m.Delivered)
	}
	return nil
}

// due is I4. Each load may have one message more or less than its rate gives. A load that is behind also
// counts late messages of the warm-up.
func (m measured) due() error {
	if !m.even() || m.abandoned() {
		return nil
	}
	total, loads := float64(m.total()), float64(m.loads())
	least := m.setting.Rate*m.scene.Duration.Seconds() - loads
	most := m.setting.Rate*m.Elapsed + loads + float64(m.Late)
	if !atMost(least, total) || !atMost(total, most) {
		return fmt.Errorf("I4: %g latencies: expected %g to %g", total, least, most)
	}
	return nil
}

// gap is I8. So many answers cut the time into one more gap. In an even open loop, a message is due within
// one interval of a gap's beginning, and waits until its end.
func (m measured) gap() error {
	gap := m.Gap.Seconds
	mean := m.scene.Duration.Seconds() / float64(m.Messages+1)
	if !atMost(mean, gap) || !atMost(m.Gap.From+gap, m.Elapsed) {
		return fmt.Errorf("I8: the longest gap is %+v: expected at least %g s, within %g s",
			m.Gap, mean, m.Elapsed)
	}
	if !m.even() {
		return nil
	}
	interval := float64(m.loads()) / m.setting.Rate
	if !atMost(gap, m.Max+interval) {
		return fmt.Errorf("I8: max is %g s: expected the gap of %g s less %g s", m.Max, gap, interval)
	}
	return nil
}

// parts is I9.
func (m measured) parts() error {
	if sum := m.answeredBy(m.Elapsed); !atMost(sum, float64(m.Messages)) {
		return fmt.Errorf("I9: the timeline has %g answers: expected at most %d", sum, m.Messages)
	}
	o := m.Outage
	switch {
	case o == nil:
	case o.Before.Answers+o.After.Answers > m.Messages, !atMost(o.Before.Seconds+o.After.Seconds, m.Elapsed):
		return fmt.Errorf("I9: the windows are %+v and %+v: expected at most %d answers in %g s",
			o.Before, o.After, m.Messages, m.Elapsed)
	case !atMost(max(o.Before.Gap.Seconds, o.After.Gap.Seconds), m.Gap.Seconds):
		return fmt.Errorf("I9: the windows are %+v and %+v: expected no gap above %g s",
			o.Before, o.After, m.Gap.Seconds)
	}
	return nil
}

// answeredBy sums the slices of the timeline that end by a time. A single slice does not tell its width.
func (m measured) answeredBy(seconds float64) (sum float64) {
	if len(m.Timeline) < 2 {
		return 0
	}
	width := m.Timeline[1].From
	for _, slice := range m.Timeline {
		if atMost(slice.From+width, seconds) {
			sum += slice.PerSecond * width
		}
	}
	return sum
}
