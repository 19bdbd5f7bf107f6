package redis

import (
	"bytes"
	"context"
	"time"

	"github.com/tidwall/redcon"

	"paxon/internal/budget"
	"paxon/internal/ports"
)

const (
	// blockedTime is how long a write waits before the backlog begins.
	blockedTime = 50 * time.Millisecond
	// fullTime is how long the backlog of one write waits for memory. Holders that lag are closed sooner.
	fullTime = 2 * budget.MemoryLag
	// refusalTime is how long a connection lasts after its backlog is dropped.
	refusalTime = 10 * time.Second
)

// backlog has the bytes that have arrived while a write of answers was blocked (KR10). Many clients read only
// after their last write, so both sides would otherwise wait for ever. Their commands are not begun yet, so a
// client that never reads causes no work.
//
// During a write the backlog belongs to the goroutine of its timer.
type backlog struct {
	parts [][]byte
	share budget.Share // It covers loanStep bytes for each part but one.
	timer *time.Timer
	stop  chan context.CancelFunc // The goroutine sends how to stop it, and nil at its end.

	dropped bool // The memory was not enough. No further command is carried out.
	lines   int  // Those that were dropped. Each command has at least one.
}

// Write writes a piece of the answers, and fills the backlog while that is blocked.
func (c *client) Write(p []byte) (int, error) {
	defer c.limit()()
	b := &c.backlog
	if b.timer == nil {
		b.stop = make(chan context.CancelFunc, 1)
		b.timer = time.AfterFunc(blockedTime, c.fillBacklog)
	} else {
		b.timer.Reset(blockedTime)
	}
	n, err := c.conn.Write(p)
	if !b.timer.Stop() {
		(<-b.stop)()
		c.readUntil(time.Now())
		<-b.stop
	}
	return n, err
}

// fillBacklog reads until the write has ended. A later read meets any other error again.
func (c *client) fillBacklog() {
	b, began := &c.backlog, time.Now()
	ctx, cancel := context.WithCancel(c.base)
	open := c.readUntil(time.Time{})
	b.stop <- cancel
	for left := fullTime; open && c.extendBacklog(ctx, &left); {
		open = c.readBacklog() == nil
	}
	<-ctx.Done()
	c.batch.blocked += blockedTime + time.Since(began)
	b.stop <- nil
}

// extendBacklog makes room in the last part, and waits for memory as long as is left. Without memory it drops
// the backlog. The result is false if ctx has ended.
func (c *client) extendBacklog(ctx context.Context, left *time.Duration) bool {
	b, n := &c.backlog, len(c.backlog.parts)
	if n == 0 {
		b.parts = append(b.parts, make([]byte, 0, shortBuffer))
	}
	if n == 0 || len(b.parts[n-1]) < cap(b.parts[n-1]) {
		return true
	}
	if n*loanStep == shortLoan { // Answers in the kernel let such a pipeline go on with less memory.
		ports.LimitUnsent(c.socket, 0)
	}
	c.pace.End(0) // The wait for memory is no lag of the client.
	defer c.pace.Begin()
	c.server.giveWay()
	until := time.Now().Add(*left)
	waiting, cancel := context.WithDeadline(ctx, until)
	defer cancel()
	if !c.in.stranger && b.share.Grow(waiting, n*loanStep) {
		b.parts, *left = append(b.parts, make([]byte, 0, loanStep)), time.Until(until)
	} else if ctx.Err() == nil {
		c.dropBacklog()
	}
	return ctx.Err() == nil
}

// readBacklog reads into the last part. A backlog that is dropped only counts the lines.
func (c *client) readBacklog() error {
	b := &c.backlog
	last := &b.parts[len(b.parts)-1]
	room := (*last)[len(*last):cap(*last)]
	n, err := c.conn.Read(room)
	if c.pace.Moved(n); b.dropped {
		b.lines += bytes.Count(room[:n], []byte("\n"))
		c.server.giveWay()
	} else {
		*last = (*last)[:len(*last)+n]
	}
	return err
}

// take moves the first bytes into p, and returns their number.
func (b *backlog) take(p []byte) (n int) {
	if len(b.parts) == 0 || b.dropped {
		return 0
	}
	n = copy(p, b.parts[0])
	if b.parts[0] = b.parts[0][n:]; len(b.parts[0]) == 0 {
		if b.parts[0], b.parts = nil, b.parts[1:]; len(b.parts) == 0 {
			b.parts = nil
		}
		b.share.Shrink(len(b.parts) * loanStep)
	}
	return n
}

func (c *client) dropBacklog() {
	b := &c.backlog
	for _, part := range b.parts {
		b.lines += bytes.Count(part, []byte("\n"))
	}
	b.parts, b.dropped = [][]byte{make([]byte, 0, shortBuffer)}, true
	b.share.Release()
	c.refuse(refusedPipeline, nil, "refused the rest of a pipeline: its client does not read the answers")
	_ = c.socket.SetWriteDeadline(time.Now().Add(refusalTime)) // The connection may have ended.
}

// refuseRest answers each dropped line with an error, until the client is silent. A library that misses an
// answer would send the whole pipeline again.
func (c *client) refuseRest() {
	b, text := &c.backlog, errPipeline(c.server.config.Limits.backlog()).Error()
	for more := true; more; {
		for ; b.lines > 0 && c.collect() == nil; b.lines-- {
			c.out = redcon.AppendError(c.out, text)
		}
		c.out = redcon.AppendError(c.out, text) // A line may be unfinished.
		more = c.flush() == nil &&
			(b.lines > 0 || c.readUntil(time.Now().Add(budget.MemoryLag)) && c.readBacklog() == nil)
	}
}
