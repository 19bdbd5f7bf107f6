package local

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/rows"
	"paxon/node"
	"paxon/node/stream"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/table"
	"paxon/tob"
)

// Contender is a way to decide between the processes of one machine.
type Contender struct {
	Name string
	// Variant is the composition of a node. It is empty for package stream.
	Variant string
	// Memory gives it segments. Unix links its processes by Unix sockets, not by loopback TCP.
	Memory, Unix bool
	// Bare runs only its consensus, in a loop of its own. The other processes learn nothing.
	Bare bool
}

// Contenders lists the rows of the table.
func Contenders() []Contender {
	return []Contender{
		{Name: "table, stream"},
		{Name: "grant, consensus alone", Variant: "grant", Memory: true, Bare: true},
		{Name: "fall+summer, consensus alone", Variant: "fall+summer", Memory: true, Bare: true},
		{Name: "table, node", Variant: "table", Memory: true, Unix: true},
		{Name: "grant, node", Variant: "grant", Memory: true, Unix: true},
		{Name: "fall+summer, node", Variant: "fall+summer", Memory: true, Unix: true},
		{Name: "crash-stop, Unix sockets", Variant: "crash-stop", Unix: true},
		{Name: "crash-stop, loopback TCP", Variant: "crash-stop"},
	}
}

// contender is a process that runs.
type contender interface {
	io.Closer
	leader() process.ID
	// broadcast returns when this process has delivered the payloads.
	broadcast(ctx context.Context, payloads [][]byte) error
}

// timeout is long, and no leader is deposed, so that a leader on a busy machine keeps its place.
const timeout = time.Second

// opening is what all processes of a measurement open.
type opening struct {
	Config
	Shared string // The directory of segments and sockets.
}

// node is the configuration of a node, without its directory and its callbacks.
func (o opening) node(self process.ID, addresses []string) node.Config {
	options := seasons.DefaultOptions()
	options.Omega.Timeout, options.Omega.Failover = timeout, omega.ByHints
	c := node.Config{
		Cluster: name, Process: self, Variant: o.Contender.Variant, Peers: map[process.ID]string{},
		Options: &options, Log: logrus.ErrorLevel.String(), RetainBytes: 32 << 20, AutoInit: true,
	}
	c.Storage.Unforced = true
	if o.Contender.Memory {
		c.Memory = o.Shared
	}
	for i, address := range addresses {
		p := process.ID(i + 1)
		if c.Peers[p] = address; o.Contender.Unix {
			c.Peers[p] = "unix:" + filepath.Join(o.Shared, p.String())
		}
	}
	return c
}

func (o opening) format() (err error) {
	if o.Contender.Variant == "" {
		ring := (table.RingFor(o.Size)/rows.MinRing + 1) * rows.MinRing
		return stream.Format(o.Shared, processes, max(stream.DefaultRing, ring))
	}
	if o.Contender.Memory {
		_, err = o.node(1, make([]string, processes)).FormatMemory(1, 0)
	}
	return err
}

func (m *member) open() (contender, error) {
	switch {
	case m.Contender.Variant == "":
		return m.openStream()
	case m.Contender.Bare:
		return m.openBare()
	}
	return m.openNode()
}

type streaming struct{ *stream.Stream }

func (m *member) openStream() (contender, error) {
	s, err := stream.Open(stream.Config{
		Dir: m.Shared, Processes: processes, Process: m.self(), Timeout: timeout,
		Deliver:   func(e table.Entry) { m.deliver(e.Payload) },
		Suspected: func(process.ID) { m.suspect() },
	})
	if err != nil {
		return nil, err
	}
	return streaming{s}, nil
}

func (s streaming) leader() process.ID { return s.Leader() }

func (s streaming) broadcast(ctx context.Context, payloads [][]byte) error {
	_, err := s.BroadcastAll(ctx, payloads)
	return err
}

// hosted is a node.
type hosted struct {
	*node.Node
	trusted atomic.Uint32
	left    int // Messages of the call in flight.
	done    chan tob.Status
}

func (m *member) openNode() (_ contender, err error) {
	h, c := &hosted{done: make(chan tob.Status, 1)}, m.node(m.self(), m.setup.Addresses)
	c.Dir = m.setup.Dir
	c.LeaderChanged = func(p process.ID) {
		h.trusted.Store(uint32(p))
		m.suspect()
	}
	c.DeliverBatch = func(_ register.Instance, batch tob.Scanner) {
		for batch.Next() {
			m.deliver(batch.Payload())
		}
	}
	if h.Node, err = node.Open(c); err != nil {
		return nil, err
	}
	return h, nil
}

func (h *hosted) leader() process.ID { return process.ID(h.trusted.Load()) }

func (h *hosted) broadcast(ctx context.Context, payloads [][]byte) error {
	if len(payloads) == 1 {
		_, err := h.Broadcast(ctx, payloads[0])
		return err
	}
	h.left = len(payloads)
	if _, err := h.SubmitAll(ctx, payloads, func(_, count int, o tob.Outcome) {
		if h.left -= count; h.left == 0 {
			h.done <- o.Status
		}
	}); err != nil {
		return err
	}
	select {
	case status := <-h.done:
		if status != tob.Delivered {
			return fmt.Errorf("a message that is %v: expected it to be delivered", status)
		}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
