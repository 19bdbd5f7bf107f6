package tables

import (
	"context"
	"errors"
	"io"
	"path/filepath"

	"github.com/sirupsen/logrus"

	"paxon/internal/ports"
	"paxon/internal/tooling/links"
	"paxon/node"
	"paxon/process"
	"paxon/seasons"
)

// Client carries out a round of the loop, and returns when its write is acknowledged. One goroutine calls
// it.
type Client func(ctx context.Context) error

// Group is real processes with a client beside each. Links are those between the processes. Processes and
// clients are numbered from 0.
type Group struct {
	Links   *Links
	Clients []Client
	Close   func() error
}

// Links are those of package links.
type Links = links.Links

// NewLinks returns Links without any link.
func NewLinks() *Links { return links.New() }

// Addresses returns free addresses on this machine, outside the range of ports for outgoing connections.
func Addresses(count int) ([]string, error) { return ports.Free(count) }

// open opens a real cluster, and waits until it serves. The caller closes it, also after an error.
func (c contender) open(ctx context.Context, v seasons.Variant, p Places) (g Group, err error) {
	var all []io.Closer
	g.Links = NewLinks()
	g.Close = func() (failed error) {
		for _, opened := range all {
			if err := opened.Close(); !errors.Is(err, node.ErrClosed) {
				failed = errors.Join(failed, err)
			}
		}
		g.Links.Close()
		return failed
	}
	configs, err := p.link(g.Links)
	if err != nil {
		return g, err
	}
	var ready []func(context.Context) error
	for _, config := range configs {
		config.Composition, config.Options = &v, &c.options
		open := openBroadcast
		if c.changes != nil {
			open = c.openChanges
		}
		m, err := open(config)
		if err != nil {
			return g, err
		}
		all, g.Clients, ready = append(all, m), append(g.Clients, m.round), append(ready, m.ready)
	}
	for _, await := range ready {
		if err := await(ctx); err != nil {
			return g, err
		}
	}
	return g, nil
}

// member is a real process with its client. Ready waits until the loop can be measured.
type member struct {
	io.Closer
	round, ready Client
}

// link returns the configurations of processes that reach each other over links with delays.
func (p Places) link(l *Links) (all []node.Config, err error) {
	listens, err := Addresses(len(p.Region))
	for from, listen := range listens {
		id := process.ID(from + 1)
		peers := map[process.ID]string{id: listen}
		for to, address := range listens {
			if to != from && err == nil {
				peers[process.ID(to+1)], err = l.Add(from, to, address, p.Delay(from, to))
			}
		}
		all = append(all, node.Config{
			Cluster: "tables", Process: id, Dir: filepath.Join(p.Dir, id.String()), Listen: listen,
			Peers: peers, Log: logrus.ErrorLevel.String(), AutoInit: true,
		})
	}
	return all, err
}
