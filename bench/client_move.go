package bench

import (
	"cmp"
	"context"
	"math"
	"net"
	"slices"
	"sync"
	"time"

	"paxon/internal/wait"
)

// manner says how a client behaves when it gets no answers.
type manner struct {
	// stays keeps the client at its member until the connection ends. It sends refused messages there again.
	// Afterwards it goes to any other member. A client that does not stay goes to the leader.
	stays bool
	// patience is how long a client that does not stay waits for an answer, before it asks the other members
	// whether they lead. 0 is for ever.
	patience time.Duration
}

// retryTime is how long a refused message waits before it is sent again.
const retryTime = time.Millisecond

// answerTime is how long an answer may take under a fault, if the links have no limit. A client that goes to
// the leader looks for another one after this time. It resends nothing unless another one leads.
func (o *openRequest) answerTime() time.Duration {
	const least, trips = 100 * time.Millisecond, 4
	return least + trips*o.RoundTrip
}

// patience is how long a member of any system waits for a message, before it has the client resend it. It
// includes the time that limited links need for all messages in flight. An earlier retry would only lengthen
// their queues.
func (o *openRequest) patience() time.Duration {
	load := o.Setting
	if load.Rate > 0 {
		load.Outstanding = o.backlog()
		load.Rate = 0
	}
	return o.answerTime() + load.drainTime()
}

// backlog is how many messages of an open loop are in flight at the end of an election.
func (o *openRequest) backlog() int {
	const suspicions = 3 // The slowest election, that of hashicorp/raft.
	outage := suspicions*cmp.Or(o.Suspicion, suspicion) + o.answerTime()
	due := math.Ceil(o.Setting.Rate * outage.Seconds())
	room := float64(o.Setting.mostOutstanding())
	return int(min(due, room))
}

// move connects to another member, and sends it all messages that have no answer. It returns false if the
// client was closed.
func (c *client) move() bool {
	left := -1
	if c.stays {
		left, _ = c.Leader()
	}
	conn, member := c.seek(c.ctx, left)
	if conn == nil {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ctx.Err() != nil {
		_ = conn.Close() // Close has not seen it.
		return false
	}
	c.conn, c.to = conn, idOf(member)
	again := slices.DeleteFunc(slices.Clone(c.inFlight), func(m *Message) bool { return m == nil })
	slices.SortFunc(again, func(a, b *Message) int {
		return cmp.Compare(numberIn(a.Payload[c.numberAt:]), numberIn(b.Payload[c.numberAt:]))
	})
	c.send(again)
	return true
}

// leave ends the connection of a client that stays, and returns when the client is at another member.
func (c *client) leave(ctx context.Context) error {
	c.mu.Lock()
	left := memberOf(c.to)
	if c.conn != nil {
		_ = c.conn.Close()
	}
	c.mu.Unlock()
	return Until(ctx, "another member", func() (bool, error) {
		member, err := c.Leader()
		return member != left, err
	})
}

// watch ends the connection to a member that has fallen silent, once another member leads.
func (c *client) watch(ctx context.Context, conn net.Conn, member int) {
	for seen := c.heard.Load(); wait.For(ctx, c.patience) == nil; seen = c.heard.Load() {
		for c.heard.Load() == seen && ctx.Err() == nil { // A pause here would count as the system's gap.
			asking, cancel := context.WithTimeout(ctx, c.patience)
			other, _ := c.seek(asking, member)
			if cancel(); other != nil {
				_, _ = other.Close(), conn.Close()
				return
			}
		}
	}
}

// seek asks all members but one, again and again, until one takes messages. It returns a connection to that
// member, or nil if ctx has ended. All are asked at once, because a frozen member never answers.
func (c *client) seek(ctx context.Context, except int) (found net.Conn, member int) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var asking sync.WaitGroup
	var first sync.Once
	for i, gate := range c.gates {
		if i == except {
			continue
		}
		asking.Go(func() {
			conn := c.ask(ctx, gate)
			for conn == nil && wait.For(ctx, askAgain) == nil {
				conn = c.ask(ctx, gate)
			}
			if conn == nil {
				return
			}
			first.Do(func() { found, member, conn = conn, i, nil })
			if cancel(); conn != nil {
				_ = conn.Close()
			}
		})
	}
	asking.Wait()
	return found, member
}

// leaderTime is how long a gate may take to say whether its member leads.
const leaderTime = 5 * time.Second

// ask returns a connection to a gate if its member takes the messages of this client, and nil otherwise.
func (c *client) ask(ctx context.Context, gate string) net.Conn {
	ctx, cancel := context.WithTimeout(ctx, leaderTime)
	defer cancel()
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", gate)
	if err != nil {
		return nil
	}
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	_, err = conn.Write(appendHead(nil, 0, gateLeader))
	state := gateFollows
	if err == nil {
		state, _, err = readAnswer(conn)
	}
	if !stop() || err != nil || state != gateLeads && !c.stays {
		_ = conn.Close()
		return nil
	}
	return conn
}
