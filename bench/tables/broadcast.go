package tables

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/ports"
	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons"
)

// Addresses returns free addresses on this machine, outside the range of ports for outgoing connections.
func Addresses(count int) ([]string, error) { return ports.Free(count) }

// place is where the processes of a cluster listen and, from each, where the others are.
type place struct {
	listens []string
	peers   [][]string
}

// linked returns a cluster with its links, whose processes are not open yet. Each process that is opened
// must be passed to opened, so that Close closes it. After an error there is nothing to close.
func linked(places Places) (g Group, at place, opened func(io.Closer), err error) {
	g.Links = NewLinks()
	var all []io.Closer
	g.Close = func() error {
		var failed error
		for _, o := range all {
			if err := o.Close(); !errors.Is(err, node.ErrClosed) {
				failed = errors.Join(failed, err)
			}
		}
		g.Links.Close()
		return failed
	}
	if at.listens, err = Addresses(len(places.Region)); err == nil {
		at.peers, err = g.Links.among(places, at.listens)
	}
	if err != nil {
		return g, at, nil, errors.Join(err, g.Close())
	}
	return g, at, func(o io.Closer) { all = append(all, o) }, nil
}

// openBroadcast opens a real cluster of a composition. Its leader is the first process.
func openBroadcast(
	ctx context.Context, v seasons.Variant, options seasons.Options, places Places,
) (Group, error) {
	g, at, opened, err := linked(places)
	if err != nil {
		return g, err
	}
	var nodes []*node.Node
	for i := range places.Region {
		counters := &counters{}
		n, err := node.Open(
			broadcastConfig(i, &v, &options, places, at.listens[i], at.peers[i], counters))
		if err != nil {
			return g, errors.Join(err, g.Close())
		}
		opened(n)
		nodes = append(nodes, n)
		g.Clients = append(g.Clients, func(ctx context.Context) error {
			return roundOf(ctx, n, counters, uint64(i))
		})
	}
	if err := untilLed(ctx, nodes); err != nil {
		return g, errors.Join(err, g.Close())
	}
	return g, nil
}

func broadcastConfig(
	i int, v *seasons.Variant, o *seasons.Options, places Places, listen string, peers []string, c *counters,
) node.Config {
	log := logrus.New()
	log.SetLevel(logrus.ErrorLevel)
	config := node.Config{
		Cluster: "tables", Process: process.ID(i + 1), Composition: v,
		Dir: filepath.Join(places.Dir, process.ID(i+1).String()), Peers: map[process.ID]string{},
		Listen: listen, Options: o, Storage: storage.Options{}, Logger: log,
		Deliver: func(d node.Delivery) { c.Apply(d.Payload) },
	}
	for j, address := range peers {
		config.Peers[process.ID(j+1)] = address
	}
	return config
}

// untilLed waits until all follow the first process.
func untilLed(ctx context.Context, nodes []*node.Node) error {
	const most = 30 * time.Second
	ctx, stop := context.WithTimeoutCause(ctx, most, errors.New("process 1 does not lead"))
	defer stop()
	for _, n := range nodes {
		for {
			s, err := n.Status(ctx)
			if err != nil {
				return err
			}
			if s.Leader == 1 {
				break
			}
			if err := wait.For(ctx, 10*time.Millisecond); err != nil {
				return err
			}
		}
	}
	return nil
}

// roundOf reads through the log, and writes one more if nobody else has written.
func roundOf(ctx context.Context, n *node.Node, c *counters, key uint64) error {
	if _, err := n.Broadcast(ctx, readCommand(key)); err != nil {
		return err
	}
	was := c.Value(key)
	if _, err := n.Broadcast(ctx, setCommand(key, was, was+1)); err != nil {
		return err
	}
	if is := c.Value(key); is != was+1 {
		return fmt.Errorf("tables: the counter is %d: expected %d, because nobody else writes it", is, was+1)
	}
	return nil
}
