package loop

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

// Inbox is the mail for the event loop, and the lock of the loop: one goroutine at a time runs an iteration.
// That is the loop's own goroutine or, to save a goroutine switch, one that has received packets or runs a
// timer. All methods are safe for concurrent use.
type Inbox struct {
	// admit says whether the loop may take packets now. When its answer changes to true, a call must be
	// posted.
	admit func() bool

	mu      sync.Mutex
	wake    sync.Cond // Signals the loop's own goroutine: there is mail, or the state has changed.
	taken   sync.Cond // Signals the readers of peers: their packets were taken.
	mail    mail
	queued  map[process.ID]bool // Peers that have packets in mail.
	begun   map[process.ID]bool // Peers whose last packet in mail is an Incomplete.
	state   loopState
	Callers wait.Gate  // Of the blocking broadcasts. Each that wakes writes it, so it stays away from mu.
	crowd   wait.Crowd // Of the other requests, whose callers sleep where the process cannot count them.
}

// mail is the work for one iteration of the loop.
type mail struct {
	calls    []func()
	packets  []arrival
	requests []Request
}

func (m *mail) empty() bool {
	return len(m.packets) == 0 && len(m.calls) == 0 && len(m.requests) == 0
}

// Request is a request of this program. It begins on the loop.
type Request interface{ Begin() }

// Call is a Request that is a function of a layer, such as a machine.
type Call func()

// Begin implements Request.
func (c Call) Begin() { c() }

// arrival is a packet and the peer that has sent it.
type arrival struct {
	from   process.ID
	packet retransmit.Packet
}

// newInbox makes an inbox whose mail waits for the first call of release.
func newInbox(admit func() bool) *Inbox {
	in := &Inbox{admit: admit, queued: map[process.ID]bool{}, begun: map[process.ID]bool{}}
	in.wake.L, in.taken.L = &in.mu, &in.mu
	in.Callers.Opened = func() {
		in.mu.Lock()
		defer in.mu.Unlock()
		if in.requested() {
			in.alert()
		}
	}
	return in
}

// requested reports whether the loop may take requests now. It is called with the lock held.
func (in *Inbox) requested() bool { return len(in.mail.requests) > 0 && in.Callers.Open() }

// isClosed is called with the lock held.
func (in *Inbox) isClosed() bool { return in.state >= loopClosing }

// Post makes the loop run a call in its next iteration. It returns false if the inbox is closed. There is no
// limit here: each caller bounds its own posts.
func (in *Inbox) Post(call func()) (posted bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.isClosed() {
		return false
	}
	in.mail.calls = append(in.mail.calls, call)
	in.alert()
	return true
}

// call is Post for a caller that can run the iteration itself. It returns true as receive does.
func (in *Inbox) call(call func(), m *mail) (taken bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.isClosed() {
		return false
	}
	in.mail.calls = append(in.mail.calls, call)
	return in.tryTake(m)
}

// Submit makes a request begin in the next iteration. It returns false if the inbox is closed.
func (in *Inbox) Submit(s Request) (taken bool) {
	if !in.Enter(false) {
		return false
	}
	defer in.Leave()
	in.Add(s)
	return true
}

// Enter locks the inbox for a caller that adds a request, or joins one that waits. Blocking says that it is
// one of Callers. Enter returns false, without the lock, if the inbox is closed.
func (in *Inbox) Enter(blocking bool) (entered bool) {
	in.mu.Lock()
	if in.isClosed() {
		in.mu.Unlock()
		return false
	}
	if !blocking {
		in.crowd.Came()
	}
	return true
}

// Leave unlocks the inbox.
func (in *Inbox) Leave() { in.mu.Unlock() }

// Requests returns those that wait, the oldest first. It is called between Enter and Leave.
func (in *Inbox) Requests() []Request { return in.mail.requests }

// Add appends a request. It is called between Enter and Leave.
func (in *Inbox) Add(s Request) {
	in.mail.requests = append(in.mail.requests, s)
	if in.Callers.Open() {
		in.alert()
	}
}

// alert wakes the loop's goroutine. During an iteration there is no need: release does so.
func (in *Inbox) alert() {
	if in.state == loopIdle {
		in.wake.Signal()
	}
}

// receive adds packets of a peer. It blocks while earlier ones of that peer wait, which is the backpressure
// on the peer. It drops the packets if the inbox is closed. If it returns true, the caller has all mail, in
// exchange for the empty buffers in m. It must then run an iteration, and call release.
func (in *Inbox) receive(from process.ID, batch []retransmit.Packet, m *mail) (taken bool) {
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

// arriving adds an Incomplete behind the packets of a peer, unless one is there. It returns true as receive
// does, and never blocks: the reader must go on with the packet while the loop is busy.
func (in *Inbox) arriving(from process.ID, m *mail) (taken bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.isClosed() || in.begun[from] {
		return false
	}
	in.begun[from] = true
	in.mail.packets = append(in.mail.packets, arrival{from, retransmit.Packet{Body: Incomplete{}}})
	return in.tryTake(m)
}

// take is for the loop's own goroutine. It waits until there is mail and no iteration runs, and exchanges the
// mail for the empty buffers in m. The caller must then run an iteration, and call release. Take returns
// false once the inbox is closed and the last iteration has ended.
func (in *Inbox) take(m *mail) (open bool) {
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
func (in *Inbox) tryTake(m *mail) bool {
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
func (in *Inbox) release() {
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

// Peek calls see if the loop is idle and has no mail. No iteration begins meanwhile. Peek never waits.
func (in *Inbox) Peek(see func()) (called bool) {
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
func (in *Inbox) quiet() bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.mail.empty()
}

func (in *Inbox) swap(m *mail, packets bool) {
	m.calls, in.mail.calls = in.mail.calls, m.calls
	if in.requested() {
		in.crowd.Taken()
		m.requests, in.mail.requests = in.mail.requests, m.requests
	}
	if packets {
		m.packets, in.mail.packets = in.mail.packets, m.packets
		clear(in.queued)
		clear(in.begun)
		in.taken.Broadcast()
	}
}

// Stop drops all mail, now and later, and ends the waits of take and receive.
func (in *Inbox) Stop() {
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
