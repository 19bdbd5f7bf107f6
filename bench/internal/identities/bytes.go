package identities

import (
	"fmt"

	"paxon/bench"
)

// ahead is by how many seconds an emulated link may be ahead of its rate: B1 of package bandwidth.
const ahead = 50e-6

// link is I6. A message that is sent and answered in the measured time has passed an uplink once for each
// other member of a majority.
func (m measured) link() error {
	if m.setting.Bandwidth == 0 {
		return nil
	}
	n, t := float64(m.setting.Processes), m.Traffic
	if t != nil && !m.abandoned() && !atMost(t.Share*t.Busiest/(n-1), 1) {
		return fmt.Errorf("I6: the traffic %+v fills the busiest link %g times", *t, t.Share*t.Busiest/(n-1))
	}
	if !m.closed() || m.loads() > 1 {
		return nil
	}
	uplinks := n
	if m.fromLeader() && t != nil && t.LeaderChanges == 0 {
		uplinks = 1
	}
	sent := float64(m.Messages-m.flight()) * float64(m.setting.Size*(m.setting.Processes/2))
	capacity := uplinks * float64(m.setting.Bandwidth) / 8 * (m.Elapsed + ahead)
	if !atMost(sent, capacity) {
		return fmt.Errorf("I6: %d messages need %g bytes: expected at most %g", m.Messages, sent, capacity)
	}
	return nil
}

// fromLeader reports whether one leader has broadcast all messages.
func (m measured) fromLeader() bool {
	return m.setting.At == bench.AtLeader && m.Outage == nil && m.Crash == nil && !m.LeaderChanged
}

// wire is I7. The slowest members may lag, so only a majority counts. The messages in flight at either end
// may be written outside of the measured time. A process that is killed has counted up to the time for which
// the kill was due.
func (m measured) wire() error {
	if !m.closed() || m.WireBytes == 0 {
		return nil
	}
	answers := float64(m.Messages)
	switch {
	case m.Outage != nil:
		answers = float64(m.Outage.Before.Answers)
	case m.Crash != nil:
		answers = m.answeredBy(m.scene.Kill * m.scene.Duration.Seconds())
	}
	receivers := m.setting.Processes / 2
	if !m.scene.Client && !m.fromLeader() { // Only the broadcaster's own counter spans the time of its load.
		receivers = min(receivers, 1)
	}
	least := (answers - 2*float64(m.flight())) * float64(m.setting.Size*receivers)
	if written := m.WireBytes * float64(m.Messages); !atMost(least, written) {
		return fmt.Errorf("I7: %g wire bytes for a message: expected at least %g",
			m.WireBytes, least/float64(m.Messages))
	}
	return nil
}
