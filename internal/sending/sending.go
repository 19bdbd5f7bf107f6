package sending

import (
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

const (
	// FrameHeader is the length that precedes a packet, in bytes.
	FrameHeader = 4
	// FlushBytes is how many queued bytes go out before the iteration ends, so that the peer reads them while
	// the event loop makes the next ones.
	FlushBytes = 128 << 10
	// MaxDelay is how long a delayed packet waits for another one by default.
	MaxDelay = 500 * time.Microsecond
	// ArrivingEvery is how often a process hears of a packet whose rest is still missing.
	ArrivingEvery = time.Millisecond

	// AwaitedDecisions is how many decisions are sent at once to a process after each of its FORWARDs.
	// Usually no more are open at a time.
	AwaitedDecisions = 16
	// DelayedBytes is the size up to which a value for a slow follower is delayed. For a longer one, a write
	// of its own costs little in comparison, and the follower may turn out to be the first to answer.
	DelayedBytes = 16 << 10
)

// Delays decides which messages of one process may wait for the next one to the same peer.
type Delays struct {
	// awaited counts, for each process that has forwarded messages, the decisions that it may still wait for.
	awaited map[process.ID]int
	// decided is the highest instance whose decision this process has sent. Slow followers are those whose
	// last answer to a WRITE came after the decision, so that a quorum was complete without them.
	decided register.Instance
	slow    map[process.ID]bool
}

// NewDelays returns those of a process that has heard and sent nothing.
func NewDelays() *Delays {
	return &Delays{awaited: map[process.ID]int{}, slow: map[process.ID]bool{}}
}

// Heard notes whether the sender of a message waits for decisions, and whether it is a slow follower.
func (d *Delays) Heard(from process.ID, m process.Message) {
	switch m := m.(type) {
	case tob.Forward:
		d.awaited[from] = AwaitedDecisions
	case register.AckWrite:
		d.slow[from] = m.Instance <= d.decided
	case interface{ AwaitsDecisions() }: // A message of a layer above, such as that of a read.
		d.awaited[from] = AwaitedDecisions
	}
}

// Sent notes a message to a peer, and reports whether it is delayed.
func (d *Delays) Sent(to process.ID, m process.Message) (delayed bool) {
	delayed = d.canWait(to, m)
	if decision, is := m.(tob.Decision); is {
		d.decided = max(d.decided, decision.Instance)
		if d.awaited[to] > 0 {
			d.awaited[to]--
		}
	}
	return delayed
}

// canWait says whether a message is sent with the next one to the process, or after a short delay. That is so
// for a DECISION, which then rides on a WRITE (§6.4), and for requests to slow followers. Nothing is delayed
// for a process that has forwarded messages and waits for their decisions.
func (d *Delays) canWait(to process.ID, m process.Message) bool {
	if d.awaited[to] > 0 {
		return false
	}
	switch m := m.(type) {
	case tob.Decision:
		return true
	case register.Read:
		return d.slow[to]
	case register.Write:
		return d.slow[to] && len(m.Value) <= DelayedBytes
	}
	return false
}
