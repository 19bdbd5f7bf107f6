package lag

import "paxon/register"

// Pace is tob.Pace, which explains its values.
type Pace uint8

// The paces, from the slowest.
const (
	Behind Pace = iota
	Trailing
	Abreast
)

const (
	// goalBeats is how many heartbeats a process has to reach a goal. Each one is a round trip out of date.
	goalBeats = 4
	// trailBeats is for how many it may trail. The followers of a full uplink drift apart, because the leader
	// waits only for the quickest.
	trailBeats = 40
)

// meter measures how quickly one process delivers what another one has. It takes the other's nextBatch as a
// goal, and counts the heartbeats until the process has reached that. A process is fed while a catch-up
// brings it old instances, which shows nothing about new ones. At each heartbeat the first row that fits
// applies:
//
//	the goal is   and the process                       its pace       the goal
//	reached       was timely, and is not fed            rises by one   is renewed
//	reached                                             stays          is renewed
//	open          is still timely                       stays          stays
//	open          may trail, is neither fed nor Behind  is Trailing    stays
//	open                                                is Behind      is renewed
//
// Timely means fewer than goalBeats heartbeats. A meter begins Behind, and its first heartbeat only takes a
// goal. So a process needs two goals to become Abreast. The meter of a peer never lets it trail.
type meter struct {
	pace  Pace
	goal  register.Instance // What the other one had at an earlier heartbeat, 0 before the first.
	beats int               // The heartbeats since then, up to trailBeats.
}

// follow takes a regular heartbeat, by the table of meter.
func (m *meter) follow(next, goal register.Instance, fed, mayTrail bool) {
	if next < m.goal {
		m.beats = min(m.beats+1, trailBeats)
	}
	switch timely := m.beats < goalBeats; {
	case next >= m.goal:
		if timely && !fed && m.goal != 0 {
			m.pace = min(m.pace+1, Abreast)
		}
	case timely:
		return
	case mayTrail && !fed && m.pace != Behind:
		m.pace = Trailing
		return
	default:
		m.pace = Behind
	}
	m.goal, m.beats = goal, 0
}

// Own is the pace of this process beside one peer. This process knows more of itself than of a peer, so Heard
// puts rules around the table of meter. They apply in this order:
//
//  1. It is Abreast if it has all that the peer has told of, and is not fed. A process that has led since
//     it took its goal needs only that goal. Where followers count votes or propose, they may be quicker, and
//     the leadership would go to and fro. No other rule applies then.
//  2. The table applies. It may trail for trailBeats, or as long as full links explain its lag.
//  3. It is at least Trailing if it has delivered without being fed, and is near the peer.
//  4. It is at most Trailing if it has no room for the peer's next instance.
type Own struct {
	meter
	told register.Instance // The last nextBatch of the peer.
	had  register.Instance // The own one at that time.
	led  bool              // This process has led when it took the goal.
}

// NewOwn begins with a pace, which counts from the first heartbeat on.
func NewOwn(first Pace) Own { return Own{pace: first} }

// Pace is Abreast before the first heartbeat.
func (o *Own) Pace() Pace {
	if o.goal == 0 {
		return Abreast
	}
	return o.pace
}

// Reach takes nextBatch of this process between two heartbeats of the peer, while this process is not fed.
// The peer may have sent its last heartbeat, which must not keep this process Behind.
func (o *Own) Reach(next register.Instance) {
	if o.goal != 0 && next >= o.told {
		o.pace = Abreast
	}
}

// Heard takes a heartbeat that judges this process. HasRoom says that it would admit the instance h.Goal.
func (o *Own) Heard(h Heartbeat, hasRoom bool) {
	// A process that is fed cannot know that it has all, because heartbeats wait behind UPDATEs.
	ledSinceGoal := h.Leads && o.led
	if !h.Fed && (h.Next >= h.Goal || ledSinceGoal && h.Next >= o.goal) {
		*o = Own{pace: Abreast, goal: h.Next, told: h.Goal, had: h.Next, led: h.Leads}
		return
	}
	delivered := o.goal != 0 && h.Next > o.had // Since the last heartbeat of the peer.
	o.told = h.Goal
	o.had = h.Next

	// While full links explain the lag, the process is late, but does not use up its trailBeats. The
	// allowance varies with the load. A count that ran on would make the process Behind at the first
	// heartbeat with few open instances, and its readiness would flap.
	if h.Next+h.Allowance >= h.Goal {
		o.beats = min(o.beats, goalBeats)
	}
	mayTrail := o.beats < trailBeats
	o.follow(h.Next, h.Goal, h.Fed, mayTrail)
	tookNewGoal := o.beats == 0
	if tookNewGoal {
		o.led = h.Leads
	}

	// On a full link a process may never reach a goal in time. So it also ceases to be Behind if it delivers
	// without a feed, and is near the peer. This way back is stricter than the allowance, or the pace would
	// flap. The half is a choice, which TestAWrongSuspicionOnAFullLinkLeavesNoVoterBehind of tob holds.
	near := h.Next+h.Allowance/2 >= h.Goal
	if delivered && !h.Fed && near {
		o.pace = max(o.pace, Trailing)
	}
	if !hasRoom { // It would reject the next WRITE, however quickly it pulls.
		o.pace = min(o.pace, Trailing)
	}
}
