package main

import (
	"sync"

	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
	"paxon/internal/wait"
)

// etcdInbox has the input that waits for a node, and decides which goroutine runs the next iteration of
// its event loop. For messages of a peer it is the goroutine that has read them, so no other one must be
// woken. For proposals and ticks it is the loop's own. Only one runs iterations at a time, and it also
// handles the input that comes meanwhile. The inbox is safe for concurrent use.
type etcdInbox struct {
	turn func(*etcdMail) // Handles mail. One goroutine at a time calls it.

	mu     sync.Mutex
	wake   sync.Cond // Of the loop.
	mail   etcdMail
	spare  etcdMail // Empty buffers for the next iteration.
	busy   bool     // A goroutine runs iterations, and will look at the mail again.
	closed bool     // There are no more iterations.
	// gathers makes the loop let callers that are ready to run go first, as Paxon's does.
	gathers bool
	gate    wait.Gate  // Of the blocking callers of a broadcast.
	gated   bool       // The load has taken the gate.
	crowd   wait.Crowd // Of all other requests.
}

// etcdMail has the input of one iteration of the loop.
type etcdMail struct {
	ticks     int
	campaign  bool
	resign    bool
	calls     bool // There are new reads, or writes of an etcdStore.
	messages  []raftpb.Message
	proposals []*bench.Message
}

func newEtcdInbox(turn func(*etcdMail), gathers bool) *etcdInbox {
	in := &etcdInbox{turn: turn, gathers: gathers}
	in.wake.L = &in.mu
	in.gate.Opened = func() { in.put(func(*etcdMail) {}) }
	return in
}

// due reports whether there is mail for a turn. Proposals wait behind the gate.
func (in *etcdInbox) due() bool {
	m := in.mail
	if !in.gate.Open() {
		m.proposals = nil
	}
	return !m.empty()
}

// put changes the mail and wakes the loop. It says whether there will be another turn.
func (in *etcdInbox) put(change func(m *etcdMail)) (open bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	change(&in.mail)
	if !in.busy {
		in.wake.Signal()
	}
	return !in.closed
}

func (in *etcdInbox) tick() bool { return in.put(func(m *etcdMail) { m.ticks++ }) }
func (in *etcdInbox) campaign()  { in.put(func(m *etcdMail) { m.campaign = true }) }
func (in *etcdInbox) resign()    { in.put(func(m *etcdMail) { m.resign = true }) }

// call announces new reads, or writes of an etcdStore.
func (in *etcdInbox) call() {
	in.put(func(m *etcdMail) {
		m.calls = true
		in.crowd.Came()
	})
}

// add adds messages, and keeps the slice no longer than the call.
func (in *etcdInbox) add(batch []raftpb.Message) {
	in.put(func(m *etcdMail) { m.messages = append(m.messages, batch...) })
}

// receive adds messages of others, and makes the turn if no other goroutine does.
func (in *etcdInbox) receive(batch []raftpb.Message) {
	in.mu.Lock()
	in.mail.messages = append(in.mail.messages, batch...)
	if in.busy || in.closed {
		in.mu.Unlock()
		return
	}
	in.turns()
}

// propose adds proposals.
func (in *etcdInbox) propose(messages []*bench.Message) {
	in.mu.Lock()
	in.mail.proposals = append(in.mail.proposals, messages...)
	if !in.gated {
		in.crowd.Came()
	}
	idle := !in.busy && in.gate.Open()
	in.mu.Unlock()
	if idle {
		in.wake.Signal()
	}
}

// loop makes the turns that no other goroutine does, until the inbox is closed.
func (in *etcdInbox) loop() {
	for {
		in.mu.Lock()
		for !in.closed && (in.busy || !in.due()) {
			in.wake.Wait()
		}
		if in.closed {
			in.mu.Unlock()
			return
		}
		in.turns()
	}
}

// turns makes turns as long as there is mail. It is called with the lock held, and unlocks.
func (in *etcdInbox) turns() {
	in.busy = true
	for !in.closed && in.due() {
		if in.gathers {
			in.crowd.Gather(&in.mu)
			in.crowd.Taken()
		}
		mail := in.mail
		in.mail, in.spare = in.spare, etcdMail{}
		if !in.gate.Open() {
			mail.proposals, in.mail.proposals = in.mail.proposals, mail.proposals
		}
		in.mu.Unlock()
		in.turn(&mail)
		clear(mail.messages)
		in.mu.Lock()
		in.spare = etcdMail{messages: mail.messages[:0], proposals: mail.proposals[:0]}
	}
	in.busy = false
	if in.closed {
		in.wake.Broadcast()
	}
	in.mu.Unlock()
}

func (m *etcdMail) empty() bool {
	return m.ticks == 0 && !m.campaign && !m.resign && !m.calls &&
		len(m.messages) == 0 && len(m.proposals) == 0
}

// close ends the loop, after the turn that is being made.
func (in *etcdInbox) close() {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.closed = true
	in.wake.Broadcast()
}

func (in *etcdInbox) isClosed() bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.closed
}

// Gate lets the load count the callers that an answer wakes, as Paxon's Broadcast does.
func (n *etcdNode) Gate() *wait.Gate {
	if !n.inbox.gathers {
		return nil
	}
	n.inbox.put(func(*etcdMail) { n.inbox.gated = true })
	return &n.inbox.gate
}
