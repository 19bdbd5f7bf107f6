package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync/atomic"
	"time"
)

// Survivor is a Member that can be measured under a Fault. With Setup.Faults it has three more duties. It
// calls Setup.Led. It finishes a message with an error if the message may be lost, after Setup.Patience
// at the latest; the client then sends it again. When it is opened again, it applies all messages anew.
type Survivor interface {
	Member
	// Forwards reports whether a follower takes messages. Otherwise the client goes to the leader.
	Forwards() bool
	// Resign hands the leadership to another member, if this one leads. It is called before Close.
	Resign(ctx context.Context) error
}

// takeovers counts how often a member begins to lead in the place of another one.
type takeovers struct {
	self  int
	leads atomic.Bool // It is the last leader that it knew.
	count atomic.Int64
}

// led is Setup.Led.
func (t *takeovers) led(leader int) {
	if leads := leader == t.self; leader >= 0 && t.leads.Swap(leads) != leads && leads {
		t.count.Add(1)
	}
}

// survivor returns the only member of this process.
func (c *child) survivor() (Survivor, error) {
	if len(c.members) == 1 {
		if s, ok := c.members[0].Member.(Survivor); ok {
			return s, nil
		}
	}
	return nil, fmt.Errorf("fault %s in %s: expected one member in this process, whose driver stands faults",
		c.setting.Fault, c.setting.who())
}

// resign is what a server does on SIGTERM before it closes: it sends its clients away, and hands over.
func (c *child) resign() error {
	s, err := c.survivor()
	if err != nil {
		return err
	}
	if g := c.members[0].gate; g != nil {
		g.close()
	}
	ctx, cancel := context.WithTimeout(c.ctx, handoverTime)
	defer cancel()
	if err := s.Resign(ctx); ctx.Err() == nil {
		return err
	}
	return nil // A transfer of Raft may fail. The server stops all the same, and the gap shows it.
}

// handoverTime is how long a server waits for its successor.
const handoverTime = 5 * time.Second

var errNoClient = errors.New("a request for the client: expected one client in this process, with its load")

// client returns the only client of this process, and its load.
func (c *child) client() (*client, *load, error) {
	if len(c.members) == 1 {
		if found, ok := c.members[0].Member.(*client); ok {
			return found, c.members[0].load, nil
		}
	}
	return nil, nil, errNoClient
}

// leave makes the client go to another member.
func (c *child) leave() error {
	found, _, err := c.client()
	if err != nil {
		return err
	}
	return found.leave(c.ctx)
}

// cut ends the window of the load. It waits for the first answer of the measurement, or with answered for
// the next one. So no window is empty, unless the client gives up.
func (c *child) cut(answered bool) (reply, error) {
	_, l, err := c.client()
	if err != nil {
		return reply{}, err
	}
	var had int64
	if answered {
		had = l.count()
	}
	begun, gaveUp := time.Now(), false
	err = Until(c.ctx, "an answer", func() (bool, error) {
		l.mu.Lock()
		defer l.mu.Unlock()
		came := l.counted > had && l.answered > l.earlier // The latter is what load.end waits for.
		gaveUp = !came && answered && time.Since(begun) > c.setting.giveUp()
		return came || gaveUp, nil
	})
	w := l.cut()
	if gaveUp {
		l.mu.Lock()
		defer l.mu.Unlock()
		w.Gap = Gap{l.timeline.last.Seconds(), (l.timeline.cutAt - l.timeline.last).Seconds(), true}
	}
	return reply{Window: &w}, err
}

// giveUp is how long the client waits after the window of a fault. A majority without storage has no log to
// read, and so gets less time.
func (s Setting) giveUp() time.Duration {
	if s.Volatile && s.Fault == LostMajority {
		return 5 * time.Second
	}
	return stallTime - 2*time.Second // The reply must come before the request stalls.
}

// spin keeps a core busy until this process ends.
func (c *child) spin() {
	for x := 2.; c.ctx.Err() == nil; {
		x = math.Sqrt(x + 1)
	}
}
