package bench

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"sync"
)

// A gate lets a load that runs in another process, perhaps on another machine, submit messages to a member
// over TCP. Integers are little-endian and have 4 bytes.
//
//	client   count, size, then count messages: their number at the client, and their payload
//	client   0, 0: it asks whether the member leads
//	client   0, 1: all messages are submitted (Flusher)
//	gate     state, count, then the numbers of count messages
//
// The states are below.
const (
	gateDone    = iota // These messages were applied.
	gateRefused        // These were not accepted, or may be lost: the client sends them again.
	gateLeads          // The member leads. There are no messages.
	gateFollows        // It does not.
)

// What a client wants if it has no messages.
const (
	gateLeader = iota
	gateFlush
)

const gateBuffer = 256 << 10

// appendHead appends the two numbers with which both sides begin.
func appendHead(b []byte, first, second int) []byte {
	b = binary.LittleEndian.AppendUint32(b, uint32(first))
	return binary.LittleEndian.AppendUint32(b, uint32(second))
}

// readHead reads what appendHead has written.
func readHead(in io.Reader) (first, second int, err error) {
	var b [8]byte
	_, err = io.ReadFull(in, b[:])
	return int(binary.LittleEndian.Uint32(b[:])), int(binary.LittleEndian.Uint32(b[4:])), err
}

// gate serves one member.
type gate struct {
	listener net.Listener
	member   Member
	self     int
	group    sync.WaitGroup

	shut context.CancelFunc // Ends all connections.
}

// openGate listens at an address.
func openGate(member Member, self int, address string) (*gate, error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, err
	}
	open, shut := context.WithCancel(context.Background())
	g := &gate{listener: listener, member: member, self: self, shut: shut}
	g.group.Go(func() { g.accept(open) })
	return g, nil
}

func (g *gate) accept(open context.Context) {
	for {
		conn, err := g.listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err == nil {
			context.AfterFunc(open, func() { _ = conn.Close() })
			g.group.Go(func() { g.serve(conn) })
		}
	}
}

// close ends all connections. It may be called again.
func (g *gate) close() {
	_ = g.listener.Close() // It was for accepting only.
	g.shut()
	g.group.Wait()
}

// serve submits what a client sends, until the connection ends.
func (g *gate) serve(conn net.Conn) {
	v := &visit{conn: conn, wake: make(chan struct{}, 1), gone: make(chan struct{})}
	g.group.Go(v.write)
	defer close(v.gone)
	in := bufio.NewReaderSize(conn, gateBuffer)
	var batch []*Message
	var number [4]byte
	for {
		count, size, err := readHead(in)
		if err != nil || count > MaxOutstanding || size > MaxSize {
			return // It is no client of this program.
		}
		if count == 0 && size == gateFlush {
			flush(g.member)
			continue
		}
		if count == 0 {
			state := gateFollows
			if leader, err := g.member.Leader(); err == nil && leader == g.self {
				state = gateLeads
			}
			v.answer(state, nil)
			continue
		}
		batch = v.take(batch[:0], count, size)
		for _, m := range batch {
			if _, err := io.ReadFull(in, number[:]); err != nil {
				return
			}
			m.number = binary.LittleEndian.Uint32(number[:])
			if _, err := io.ReadFull(in, m.Payload); err != nil {
				return
			}
		}
		g.member.Submit(batch)
	}
}

// visit is a connection, with the messages that came on it.
type visit struct {
	conn net.Conn
	wake chan struct{} // Has a token if there are answers.
	gone chan struct{} // Closed when the connection has ended.

	mu      sync.Mutex
	answers []byte // Not written yet.
	free    []*Message
}

// take returns messages that are not in use.
func (v *visit) take(batch []*Message, count, size int) []*Message {
	v.mu.Lock()
	defer v.mu.Unlock()
	n := min(count, len(v.free))
	batch = append(batch, v.free[len(v.free)-n:]...)
	v.free = v.free[:len(v.free)-n]
	for len(batch) < count {
		batch = append(batch, &Message{visit: v, finish: finishVisits})
	}
	for _, m := range batch {
		if len(m.Payload) != size {
			m.Payload = make([]byte, size)
		}
	}
	return batch
}

// finishVisits answers those who have sent messages. A member may finish messages of several clients
// together.
func finishVisits(messages []*Message, err error) {
	state := gateDone
	if err != nil {
		state = gateRefused
	}
	for len(messages) > 0 {
		v, n := messages[0].visit, 1
		for n < len(messages) && messages[n].visit == v {
			n++
		}
		v.answer(state, messages[:n])
		messages = messages[n:]
	}
}

// answer has the answer to some messages written, which can be used again.
func (v *visit) answer(state int, messages []*Message) {
	v.mu.Lock()
	b := appendHead(v.answers, state, len(messages))
	for _, m := range messages {
		b = binary.LittleEndian.AppendUint32(b, m.number)
	}
	v.answers, v.free = b, append(v.free, messages...)
	v.mu.Unlock()
	select {
	case v.wake <- struct{}{}:
	default: // The token that lies there says the same.
	}
}

// write writes answers, because a member must not wait for a client.
func (v *visit) write() {
	defer v.conn.Close() //nolint:errcheck // Its client is gone.
	var writing []byte
	for {
		select {
		case <-v.wake:
		case <-v.gone:
			return
		}
		v.mu.Lock()
		writing, v.answers = v.answers, writing[:0]
		v.mu.Unlock()
		if _, err := v.conn.Write(writing); err != nil {
			return
		}
	}
}
