package bench

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"

	"paxon/process"
)

// client is a Member for a load in a process without members. It submits messages through the gates of the
// real ones. If its member crashes or refuses messages, the client moves as its manner says, and sends all
// messages again that have no answer.
type client struct {
	manner
	gates []string // By ID − 1.
	size  int
	// numberAt is Setting.numberAt.
	numberAt int

	ctx    context.Context
	stop   context.CancelFunc
	serves sync.WaitGroup
	heard  atomic.Uint64 // How many answers have come.

	mu       sync.Mutex
	to       process.ID
	conn     net.Conn   // Nil while the client looks for a leader.
	inFlight []*Message // By number. Nil where a number is free.
	numbers  []uint32   // Those that are free.
	frame    []byte     // What send writes. Used again.
}

// newClient connects to a member.
func newClient(ctx context.Context, gates []string, to process.ID, s Setting, m manner) (*client, error) {
	c := &client{manner: m, gates: gates, size: s.Size, numberAt: s.numberAt(), to: to}
	c.inFlight = make([]*Message, s.mostOutstanding())
	for i := range c.inFlight {
		c.numbers = append(c.numbers, uint32(len(c.inFlight)-1-i))
	}
	c.ctx, c.stop = context.WithCancel(context.Background())
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", gates[memberOf(to)])
	if err != nil {
		return nil, err
	}
	c.conn = conn
	c.serves.Go(c.follow)
	return c, nil
}

// Leader implements Member. It returns the member that gets the messages.
func (c *client) Leader() (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return memberOf(c.to), nil
}

// Settle implements Member. A client applies nothing.
func (c *client) Settle(context.Context, uint64) error { return nil }

// Close implements Member.
func (c *client) Close() error {
	c.stop()
	c.mu.Lock()
	if c.conn != nil {
		_ = c.conn.Close()
	}
	c.mu.Unlock()
	c.serves.Wait()
	return nil
}

// Submit implements Member.
func (c *client) Submit(messages []*Message) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range messages {
		last := len(c.numbers) - 1
		m.number, c.numbers = c.numbers[last], c.numbers[:last]
		c.inFlight[m.number] = m
	}
	c.send(messages)
}

// Flush implements Flusher.
func (c *client) Flush() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.conn != nil {
		_, _ = c.conn.Write(appendHead(nil, 0, gateFlush)) // As in send.
	}
}

// send writes messages, unless there is no connection. Then, and after an error, they are sent again later.
// It is called with the lock held.
func (c *client) send(messages []*Message) {
	if c.conn == nil || len(messages) == 0 {
		return
	}
	c.frame = appendHead(c.frame[:0], len(messages), c.size)
	for _, m := range messages {
		c.frame = append(binary.LittleEndian.AppendUint32(c.frame, m.number), m.Payload...)
	}
	_, _ = c.conn.Write(c.frame) // The reader of the connection meets the same error.
}

// follow hears answers. After each end of the connection the client moves.
func (c *client) follow() {
	for c.ctx.Err() == nil {
		c.mu.Lock()
		conn, member := c.conn, memberOf(c.to)
		c.mu.Unlock()
		watching, stop := context.WithCancel(c.ctx)
		if c.patience > 0 {
			c.serves.Go(func() { c.watch(watching, conn, member) })
		}
		_ = c.hear(conn) // Whatever it is, the messages in flight have no answer.
		stop()
		_ = conn.Close()
		c.mu.Lock()
		c.conn = nil
		c.mu.Unlock()
		if !c.move() {
			return
		}
	}
}

var errRefused = errors.New("the member refused messages")

// hear takes answers until the connection ends, or until messages are refused and the client does not stay.
func (c *client) hear(conn net.Conn) error {
	in := bufio.NewReaderSize(conn, gateBuffer)
	var done, refused []*Message
	var numbers []byte
	for {
		if len(refused) > 0 && in.Buffered() == 0 {
			Pause(retryTime)
			c.mu.Lock()
			c.send(refused)
			c.mu.Unlock()
			refused = refused[:0]
		}
		state, count, err := readAnswer(in)
		if err != nil {
			return err
		}
		if state != gateDone && !c.stays {
			return errRefused
		}
		numbers = slices.Grow(numbers[:0], 4*count)[:4*count]
		if _, err := io.ReadFull(in, numbers); err != nil {
			return err
		}
		done = done[:0]
		c.mu.Lock()
		for i := range count {
			number := binary.LittleEndian.Uint32(numbers[4*i:])
			switch m := c.inFlight[number]; {
			case m == nil:
			case state != gateDone:
				refused = append(refused, m)
			default:
				done = append(done, m)
				c.inFlight[number], c.numbers = nil, append(c.numbers, number)
			}
		}
		c.mu.Unlock()
		c.heard.Add(1)
		Finish(done, nil)
	}
}

func readAnswer(in io.Reader) (state, count int, err error) {
	state, count, err = readHead(in)
	if err == nil && count > MaxOutstanding {
		err = fmt.Errorf("an answer to %d messages: expected at most %d", count, MaxOutstanding)
	}
	return state, count, err
}
