package nodetest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"paxon/node"
)

// answerTime is how long a process may take to return its status.
const answerTime = time.Second

// fatal ends the test with an error and the status of all processes.
func (c *Cluster) fatal(err error) {
	c.t.Helper()
	c.t.Fatalf("nodetest: %v\n%s", err, c.status())
}

// status describes each process, and lists the lanes that are cut.
func (c *Cluster) status() string {
	var all []string
	for _, id := range c.ids {
		all = append(all, fmt.Sprintf("  %v %s", id, c.members[id].status()))
	}
	for _, from := range c.ids {
		for _, to := range c.ids {
			if l := c.network.lanes[direction{from, to}]; l != nil && l.isCut() {
				all = append(all, fmt.Sprintf("  cut: %v to %v", from, to))
			}
		}
	}
	return strings.Join(all, "\n")
}

// status describes the process.
func (m *member) status() string {
	now := m.now.Load()
	if now == nil {
		return "has not started"
	}
	n, ok := now.node.(*node.Node)
	if !ok {
		return fmt.Sprint("has registers, whose error is ", now.node.Err())
	}
	ctx, cancel := context.WithTimeout(context.Background(), answerTime)
	defer cancel()
	s, err := n.Status(ctx)
	switch end := now.node.Err(); {
	case errors.Is(end, node.ErrClosed):
		return "was stopped"
	case end != nil:
		return "has ended: " + end.Error()
	case err != nil:
		return fmt.Sprintf("does not answer within %v: its disk may hang", answerTime)
	}
	follows := "follows no leader"
	if s.Leader != 0 {
		follows = "follows " + s.Leader.String()
	}
	all := []string{fmt.Sprintf(
		"%s, delivers instance %d next, has delivered %d messages since its start, has %d pending",
		follows, s.NextBatch, s.Delivered, s.Pending,
	)}
	for _, p := range s.Peers {
		if !p.Connected {
			all = append(all, fmt.Sprintf("not connected to %v: %s", p.ID, cmp.Or(p.Problem, "not yet")))
		}
	}
	if s.Links.Refusal != "" {
		all = append(all, "has refused a process: "+s.Links.Refusal)
	}
	return strings.Join(all, "; ")
}

// lastWords returns the last lines of each process's log.
func (c *Cluster) lastWords() string {
	c.settle()
	var all strings.Builder
	for _, id := range c.ids {
		if said := c.members[id].said.text(); said != "" || int(id) <= c.config.Processes {
			fmt.Fprintf(&all, "\nnodetest: %v logged last:\n%s", id, said)
		}
	}
	return all.String()
}

// lines is the number of log lines that are kept.
const lines = 20

// tail keeps the last lines of a log. Each Write is one line. It is safe for concurrent use.
type tail struct {
	mu   sync.Mutex
	kept []string
}

// Write implements io.Writer.
func (t *tail) Write(line []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.kept) == lines {
		t.kept = append(t.kept[:0], t.kept[1:]...)
	}
	t.kept = append(t.kept, string(line))
	return len(line), nil
}

func (t *tail) text() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return strings.Join(t.kept, "")
}
