package seasons

import (
	"fmt"
	"slices"

	"paxon/process"
	"paxon/retransmit"
	"paxon/tob"
)

// Own is a part that a season adds to those that every variant has: an OwnPart.
type Own interface {
	name() string
	messages() []process.Message
	records() []process.Record
	waiting(l tob.Limits) int
	lacks() bool
	takes(m process.Message) bool
	build(h Host, net retransmit.Net[process.Message]) receiver
}

// OwnPart is a part with messages of its own, which it exchanges with the same part at the other processes.
// M is the type of these messages: a struct or, for several types, an interface with a method that no other
// message has. Traces show a message by its String method, such as "ASK(3)". Without one they show its type
// and fields. A process.Look says how a message is labelled and drawn.
type OwnPart[M any] struct {
	// Name names the part in errors. The name of its season will do.
	Name string
	// Messages has one value of each type of message. Package wire lists the types that fields may have.
	Messages []M
	// Records has one value for each space that the part stores records in: a value of the type of these
	// records. The part opens the first space by process.DiskOf(h.Store, 0), the next by 1, and so on. No
	// other part sees these spaces. A variant without stable storage has no h.Store.
	Records []process.Record
	// Waiting is how many s-sent messages of the part may wait for one process, neither received nor
	// cancelled. It is 0 for a part that never s-sends. One message more is a bug of the part, and panics.
	Waiting int
	// WaitingEach adds so many to Waiting for each instance that a process admits (Limits.Ahead).
	WaitingEach int
	// New makes the part of one incarnation, before those parts that every variant has. It is called again
	// after every crash. It must not send anything. A part that begins by itself sets a timer.
	New func(h Host, net retransmit.Net[M]) Receiver[M]
}

// Receiver has the methods of an OwnPart that the event loop of its process calls. All parts, timers and
// callbacks of a process run on this one loop. Other parts of the season reach the part by Meet. At the end
// of each iteration, the broadcast asks for the leader and proposes. A part that has the method Arriving of
// Process gets those calls too.
type Receiver[M any] interface {
	// Receive takes a message. If it returns false, an s-sent message comes again later.
	Receive(from process.ID, m M) (accepted bool)
	// Restarted tells that another process runs as a new incarnation. It has forgotten all messages that
	// earlier incarnations received, so a part that waits for an answer must ask again.
	Restarted(p process.ID)
}

// Turner is a Receiver that is also called at the end of each iteration of the event loop, before the
// broadcast delivers and proposes.
type Turner interface{ Turn() }

// receiver is a Receiver of any type of message.
type receiver interface {
	// receive reports whether the message is for this part, and whether the part accepted it.
	receive(from process.ID, m process.Message) (own, accepted bool)
	turner() (t Turner, is bool)
	arriving(from process.ID)
	Restarted(p process.ID)
}

type receiverOf[M any] struct{ Receiver[M] }

func (r receiverOf[M]) receive(from process.ID, m process.Message) (own, accepted bool) {
	of, own := m.(M)
	return own, own && r.Receive(from, of)
}

func (r receiverOf[M]) turner() (t Turner, is bool) {
	t, is = r.Receiver.(Turner)
	return t, is
}

func (r receiverOf[M]) arriving(from process.ID) {
	if part, listens := r.Receiver.(process.Listener); listens {
		part.Arriving(from)
	}
}

func (o OwnPart[M]) name() string              { return o.Name }
func (o OwnPart[M]) records() []process.Record { return o.Records }
func (o OwnPart[M]) waiting(l tob.Limits) int  { return o.Waiting + o.WaitingEach*int(l.Ahead) }
func (o OwnPart[M]) lacks() bool               { return o.New == nil }

func (o OwnPart[M]) messages() []process.Message {
	var all []process.Message
	for _, m := range o.Messages {
		all = append(all, m)
	}
	return all
}

func (o OwnPart[M]) takes(m process.Message) bool {
	_, own := m.(M)
	return own
}

func (o OwnPart[M]) build(h Host, net retransmit.Net[process.Message]) receiver {
	most := o.waiting(h.Options.Limits)
	return receiverOf[M]{o.New(h, &ownNet[M]{net, o.Name, most, map[process.ID][]retransmit.Ticket{}})}
}

// ownNet is the links of a part. It holds the part to its OwnPart.Waiting.
type ownNet[M any] struct {
	retransmit.Net[process.Message]
	of     string
	most   int
	waited map[process.ID][]retransmit.Ticket // Some may be received or cancelled.
}

func (n *ownNet[M]) Send(to process.ID, m M) { n.Net.Send(to, m) }

func (n *ownNet[M]) SSend(to process.ID, m M) retransmit.Ticket {
	if len(n.waited[to]) >= n.most {
		n.waited[to] = slices.DeleteFunc(n.waited[to], func(t retransmit.Ticket) bool { return !n.Waits(t) })
	}
	if to != n.Self() && len(n.waited[to]) >= n.most {
		panic(fmt.Sprintf("seasons: %d s-sent messages of the part %s wait for %v: expected at most %d, its "+
			"OwnPart.Waiting: raise this number, or cancel messages that are no longer needed",
			len(n.waited[to])+1, n.of, to, n.most))
	}
	t := n.Net.SSend(to, m)
	if t.Number() != 0 {
		n.waited[to] = append(n.waited[to], t)
	}
	return t
}

// ownStore gives a part its own spaces in the Store of its process.
type ownStore struct {
	store  process.Store
	of     string
	first  process.Space
	spaces int
}

// at is the number of a space of the part in the Store.
func (s ownStore) at(space process.Space) process.Space {
	if int(space) >= s.spaces {
		panic(fmt.Sprintf("seasons: the part %s uses its space %d: expected less than %d, the number "+
			"of its OwnPart.Records", s.of, space, s.spaces))
	}
	return s.first + space
}

func (s ownStore) Put(space process.Space, key uint64, r process.Record, done func()) {
	s.store.Put(s.at(space), key, r, done)
}
func (s ownStore) Forget(space process.Space, below uint64) { s.store.Forget(s.at(space), below) }

func (s ownStore) Stored(space process.Space, yield func(key uint64, r process.Record) bool) {
	s.store.Stored(s.at(space), yield)
}
