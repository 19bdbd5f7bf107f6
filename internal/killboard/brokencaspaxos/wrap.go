package brokencaspaxos

import (
	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// wrapped is one incarnation whose messages in and out are changed.
type wrapped struct {
	caspaxostest.Part
	self    process.ID
	life    process.Incarnation
	in, out filter
	// The state of the changes is here and not in closures, so that an exhaustive search sees it.
	looks   []uint64  // The numbers of looks, in the order in which they were sent.
	posed   []message // Messages to receive as if other processes had sent them.
	told    uint64    // The moment of the last page that was sent.
	fetches []uint64  // The numbers of those that were sent.
}

// message is a message and its sender.
type message struct {
	from process.ID
	body caspaxos.Message
}

// Turn receives the posed messages, and ends the iteration of the event loop.
func (w *wrapped) Turn() {
	for len(w.posed) > 0 {
		m := w.posed[0]
		w.posed = w.posed[1:]
		caspaxostest.Inside(w.Part).Receive(m.from, m.body)
	}
	w.Part.Turn()
}

// Receive receives a packet with its message changed.
func (w *wrapped) Receive(from process.ID, packet retransmit.Packet) {
	if packet, ok := w.pass(w.in, from, packet); ok {
		w.Part.Receive(from, packet)
	}
}

// pass puts the message of a packet through a filter, which may be nil. Ok is false if nothing is left of it.
func (w *wrapped) pass(f filter, peer process.ID, packet retransmit.Packet) (_ retransmit.Packet, ok bool) {
	m, has := packet.Body.(caspaxos.Message)
	if !has || f == nil {
		return packet, true
	}
	packet.Body = f(w, peer, m)
	return packet, packet.Body != nil || peer != w.self // Only another process needs an acknowledgement.
}

// filter returns the message that takes the place of one from or to a peer, or nil to drop it.
type filter = func(w *wrapped, peer process.ID, m caspaxos.Message) caspaxos.Message

// each is a filter that changes the messages of type M, and leaves all others as they are.
func each[M caspaxos.Message](change func(w *wrapped, m *M)) filter {
	return func(w *wrapped, _ process.ID, m caspaxos.Message) caspaxos.Message {
		if own, is := m.(M); is {
			change(w, &own)
			return own
		}
		return m
	}
}

// drop is a filter that drops the messages of type M.
func drop[M caspaxos.Message](_ *wrapped, _ process.ID, m caspaxos.Message) caspaxos.Message {
	if _, is := m.(M); is {
		return nil
	}
	return m
}

// both is one filter after the other.
func both(first, second filter) filter {
	return func(w *wrapped, peer process.ID, m caspaxos.Message) caspaxos.Message {
		return second(w, peer, first(w, peer, m))
	}
}

// links are those of a wrapped incarnation.
type links struct {
	process.Net[retransmit.Packet]
	of *wrapped
}

func (l links) Send(to process.ID, packet retransmit.Packet) {
	if packet, ok := l.of.pass(l.of.out, to, packet); ok {
		l.Net.Send(to, packet)
	}
}

// messages changes incoming and outgoing messages. Either filter may be nil.
func messages(on caspaxostest.Base, in, out filter) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		w := &wrapped{self: h.Net.Self(), life: h.Incarnation, in: in, out: out}
		h.Net = links{h.Net, w}
		w.Part = on(seasons.Paxos())(h, o, s)
		return w
	}
}

// setting changes the Setting of a process.
func setting(on caspaxostest.Base, change func(s *caspaxos.Setting)) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		change(&s)
		return on(seasons.Paxos())(h, o, s)
	}
}

// registers replaces the registers.
func registers(
	on caspaxostest.Base,
	wrap func(h seasons.Host, net retransmit.Net[register.Message], c register.Config) register.Array,
) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		v := seasons.Paxos()
		v.Registers = wrap
		return on(v)(h, o, s)
	}
}

// quorums replaces the rule for which acknowledgements are enough.
func quorums(
	on caspaxostest.Base, enough func(reading bool, acked []process.ID, sound bool) bool,
) caspaxostest.Factory {
	return registers(on, func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		sound := c.Enough
		c.Enough = func(reading bool, members, acked []process.ID) bool {
			return enough(reading, acked, sound(reading, members, acked))
		}
		return seasons.Paxos().Registers(h, net, c)
	})
}

// reads replaces the reads of registers.
func reads(
	on caspaxostest.Base,
	by func(h seasons.Host, r *reader, k register.Round, done func(register.Value, bool, register.Round)),
) caspaxostest.Factory {
	return registers(on, func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		return readArray{seasons.Paxos().Registers(h, net, c), &reader{host: h, by: by}}
	})
}

type readArray struct {
	register.Array
	reader *reader
}

func (a readArray) At(l register.Instance) register.Register {
	a.reader.Register = a.Array.At(l)
	return a.reader
}

// reader is a register with another read. It keeps the value that this process wrote last, and the callback
// that waits for it.
type reader struct {
	register.Register
	host seasons.Host
	by   func(h seasons.Host, r *reader, k register.Round, done func(register.Value, bool, register.Round))
	last register.Value
	tell func(register.Value, bool, register.Round)
}

// told answers a read with the value that this process wrote last.
func (r *reader) told() {
	if done := r.tell; done != nil {
		r.tell = nil
		done(r.last, true, register.Round{})
	}
}

func (r *reader) Cancel() {
	r.tell = nil
	r.Register.Cancel()
}

func (r *reader) Read(k register.Round, done func(v register.Value, ok bool, higher register.Round)) {
	r.by(r.host, r, k, done)
}

func (r *reader) Write(
	k register.Round, v register.Value, done func(ok bool, higher register.Round),
) {
	r.Register.Write(k, v, func(ok bool, higher register.Round) {
		if ok {
			r.last = v
		}
		done(ok, higher)
	})
}

// calls replaces the call of a change.
func calls(
	on caspaxostest.Base,
	change func(p caspaxostest.Part, key string, c caspaxos.Change, done func(caspaxos.Outcome),
	) caspaxos.Status,
) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		return called{on(seasons.Paxos())(h, o, s), change}
	}
}

type called struct {
	caspaxostest.Part
	change func(
		p caspaxostest.Part, key string, c caspaxos.Change, done func(caspaxos.Outcome),
	) caspaxos.Status
}

func (c called) Change(
	key string, change caspaxos.Change, done func(caspaxos.Outcome),
) caspaxos.Status {
	return c.change(c.Part, key, change, done)
}
