package node

import (
	"sync"

	"paxon/internal/wait"
	"paxon/process"
	"paxon/retransmit"
)

// loopState is what the event loop is doing.
type loopState int

const (
	// loopStarting: the loop has not begun, so mail waits.
	loopStarting loopState = iota
	// loopIdle: no iteration runs. New mail begins one.
	loopIdle
	// loopBusy: a goroutine runs an iteration. New mail waits for the next one.
	loopBusy
	// loopClosing: the inbox is closed, and the last iteration still runs.
	loopClosing
	// loopClosed: no iteration runs any more.
	loopClosed
)

// inbox is the mail for the event loop, and the lock of the loop: one goroutine at a time runs an iteration.
// That is the loop's own goroutine or, to save a goroutine switch, one that has received packets or runs a
// timer. All methods are safe for concurrent use.
type inbox struct {
	// admit says whether the loop may take packets now. When its answer changes to true, a call must be
	// posted.
	admit func() bool

	mu     sync.Mutex
	wake   sync.Cond // Signals the loop's own goroutine: there is mail, or the state has changed.
	taken  sync.Cond // Signals the readers of peers: their packets were taken.
	mail   mail
	queued map[process.ID]bool // Peers that have packets in mail.
	begun  map[process.ID]bool // Peers whose last packet in mail is an incomplete.
	state  loopState
	gate   wait.Gate  // Of the blocking broadcasts.
	crowd  wait.Crowd // Of the other requests, whose callers sleep where the process cannot count them.
}

// mail is the work for one iteration of the loop.
type mail struct {
	calls       []func()
	packets     []arrival
	submissions []submitted
}

func (m *mail) empty() bool {
	return len(m.packets) == 0 && len(m.calls) == 0 && len(m.submissions) == 0
}

// submitted is a request of this program. It begins on the loop.
type submitted interface{ begin() }

// arrival is a packet and the peer that has sent it.
type arrival struct {
	from   process.ID
	packet retransmit.Packet
}

// keptMail is the capacity up to which the buffers of an iteration are used again.
const keptMail = 1 << 14

// newInbox makes an inbox whose mail waits for the first call of release.
func newInbox(admit func() bool) *inbox {
	in := &inbox{admit: admit, queued: map[process.ID]bool{}, begun: map[process.ID]bool{}}
	in.wake.L, in.taken.L = &in.mu, &in.mu
	in.gate.Opened = func() {
		in.mu.Lock()
		defer in.mu.Unlock()
		if in.requested() {
			in.alert()
		}
	}
	return in
}

// requested reports whether the loop may take requests now. It is called with the lock held.
func (in *inbox) requested() bool { return len(in.mail.submissions) > 0 && in.gate.Open() }

// isClosed is called with the lock held.
func (in *inbox) isClosed() bool { return in.state >= loopClosing }

// post makes the loop run a call in its next iteration. It returns false if the inbox is closed. There is no
// limit here: each caller bounds its own posts.
func (in *inbox) post(call func()) (posted bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.isClosed() {
		return false
	}
	in.mail.calls = append(in.mail.calls, call)
	in.alert()
	return true
}

// call is post for a caller that can run the iteration itself. It returns true as receive does.
func (in *inbox) call(call func(), m *mail) (taken bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.isClosed() {
		return false
	}
	in.mail.calls = append(in.mail.calls, call)
	return in.tryTake(m)
}

// submit makes a request begin in the next iteration. It returns false if the inbox is closed.
func (in *inbox) submit(s submitted) (taken bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.isClosed() {
		return false
	}
	in.crowd.Came()
	in.add(s)
	return true
}

// last returns the newest request that waits, or nil. It is called with the lock held.
func (in *inbox) last() submitted {
	if n := len(in.mail.submissions); n > 0 {
		return in.mail.submissions[n-1]
	}
	return nil
}

// add appends a request. It is called with the lock held.
func (in *inbox) add(s submitted) {
	in.mail.submissions = append(in.mail.submissions, s)
	if in.gate.Open() {
		in.alert()
	}
}

// alert wakes the loop's goroutine. During an iteration there is no need: release does so.
func (in *inbox) alert() {
	if in.state == loopIdle {
		in.wake.Signal()
	}
}

// receive adds packets of a peer. It blocks while earlier ones of that peer wait, which is the backpressure
// on the peer. It drops the packets if the inbox is closed. If it returns true, the caller has all mail, in
// exchange for the empty buffers in m. It must then run an iteration, and call release.
func (in *inbox) receive(from process.ID, batch []retransmit.Packet, m *mail) (taken bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	for in.queued[from] && !in.isClosed() {
		in.taken.Wait()
	}
	if in.isClosed() {
		return false
	}
	in.queued[from] = true
	delete(in.begun, from)
	for _, p := range batch {
		in.mail.packets = append(in.mail.packets, arrival{from, p})
	}
	return in.tryTake(m)
}

// arriving adds an incomplete behind the packets of a peer, unless one is there. It returns true as receive
// does, and never blocks: the reader must go on with the packet while the loop is busy.
func (in *inbox) arriving(from process.ID, m *mail) (taken bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.isClosed() || in.begun[from] {
		return false
	}
	in.begun[from] = true
	in.mail.packets = append(in.mail.packets, arrival{from, retransmit.Packet{Body: incomplete{}}})
	return in.tryTake(m)
}

// take is for the loop's own goroutine. It waits until there is mail and no iteration runs, and exchanges the
// mail for the empty buffers in m. The caller must then run an iteration, and call release. Take returns
// false once the inbox is closed and the last iteration has ended.
func (in *inbox) take(m *mail) (open bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	for in.state != loopClosed {
		if in.state == loopIdle {
			in.crowd.Gather(&in.mu)
		}
		if in.tryTake(m) {
			return true
		}
		if in.state != loopClosed { // Gather releases the lock.
			in.wake.Wait()
		}
	}
	return false
}

// tryTake takes the mail if there is some and no iteration runs.
func (in *inbox) tryTake(m *mail) bool {
	if in.state != loopIdle {
		return false
	}
	packets := len(in.mail.packets) > 0 && in.admit()
	if !packets && len(in.mail.calls) == 0 && !in.requested() {
		return false
	}
	in.state = loopBusy
	in.swap(m, packets)
	return true
}

// release ends an iteration. It wakes the loop's own goroutine only for mail that has come meanwhile, because
// that takes a system call and a thread, which other processes on the machine may need.
func (in *inbox) release() {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.isClosed() {
		in.state = loopClosed
	} else {
		in.state = loopIdle
	}
	if in.isClosed() || len(in.mail.packets)+len(in.mail.calls) > 0 || in.requested() {
		in.wake.Signal()
	}
}

// peek calls see if the loop is idle and has no mail. No iteration begins meanwhile. Peek never waits.
func (in *inbox) peek(see func()) (called bool) {
	if !in.mu.TryLock() {
		return false
	}
	defer in.mu.Unlock()
	if in.state != loopIdle || !in.mail.empty() {
		return false
	}
	see()
	return true
}

// quiet says that no mail has come since the last was taken.
func (in *inbox) quiet() bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.mail.empty()
}

func (in *inbox) swap(m *mail, packets bool) {
	m.calls, in.mail.calls = in.mail.calls, m.calls
	if in.requested() {
		in.crowd.Taken()
		m.submissions, in.mail.submissions = in.mail.submissions, m.submissions
	}
	if packets {
		m.packets, in.mail.packets = in.mail.packets, m.packets
		clear(in.queued)
		clear(in.begun)
		in.taken.Broadcast()
	}
}

// close drops all mail, now and later, and ends the waits of take and receive.
func (in *inbox) close() {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.mail = mail{}
	switch in.state {
	case loopStarting, loopBusy:
		in.state = loopClosing
	case loopIdle:
		in.state = loopClosed
	case loopClosing, loopClosed:
	}
	in.wake.Broadcast()
	in.taken.Broadcast()
}

// emptied returns s without elements, to be used again, and lets the collector have what they point to.
func emptied[T any](s []T) []T {
	if cap(s) > keptMail {
		return nil
	}
	clear(s)
	return s[:0]
}
