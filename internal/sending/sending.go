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
)

// Delays decides which messages of one process may wait for the next one, and which peer is written to first.
type Delays struct {
	// Lags says by how many instances each peer's last answer to a WRITE was behind the decisions. A host
	// writes to the peers in this order, so that the copies for a quorum do not queue behind the others.
	Lags    map[process.ID]int
	decided register.Instance // The highest instance whose decision this process has sent.
	// awaited counts, for each process that has forwarded messages, the decisions that it may still wait for.
	awaited map[process.ID]int
}

// NewDelays returns those of a process that has heard and sent nothing.
func NewDelays() *Delays { return &Delays{Lags: map[process.ID]int{}, awaited: map[process.ID]int{}} }

// Heard notes the lag of a message's sender, and whether it waits for decisions. A message of a layer above,
// such as that of a read, says so by a method.
func (d *Delays) Heard(from process.ID, m process.Message) {
	switch m := m.(type) {
	case register.AckWrite:
		d.Lags[from] = int(d.decided - m.Instance)
	case tob.Forward, interface{ AwaitsDecisions() }:
		d.awaited[from] = AwaitedDecisions
	}
}

// Sent notes a message to a peer, and reports whether it is delayed. Only a DECISION is, so that it can leave
// with the next WRITE (§6.4), and only if the peer does not wait for it.
func (d *Delays) Sent(to process.ID, m process.Message) (delayed bool) {
	decision, is := m.(tob.Decision)
	if !is {
		return false
	}
	d.decided = max(d.decided, decision.Instance)
	if d.awaited[to] > 0 {
		d.awaited[to]--
		return false
	}
	return true
}
