package program

import (
	"context"
	"errors"
	"io"
	"net"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"paxon/examples/etcd/server"
	"paxon/examples/etcd/store"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/metrics"
	"paxon/seasons/catalog"
)

// readyLine begins the line that a process prints once it has answered a linearizable read.
const readyLine = "ready"

// load reads the configuration of a process. Its variant may be any of the catalog.
func load(file string, known *catalog.Catalog) (server.Config, error) {
	compose := func(c *server.Config) error {
		c.Node = c.Node.Joined()
		v, err := known.ByName(c.Node.Complete().Variant)
		c.Node.Variant, c.Node.Composition = v.Name, &v
		return node.AtKey("node: variant", err)
	}
	loaded, err := node.Load(node.Source{File: file}, "a configuration of this server", compose)
	return loaded.Config, err
}

// Serve runs one process, until ctx ends or the process fails. It prints a line once the process is ready.
func Serve(ctx context.Context, c server.Config, out io.Writer) (err error) {
	clients, err := api.Listen(c.Listen)
	if err != nil {
		return err
	}
	defer clients.Close() //nolint:errcheck // Its server may have closed it.
	var operators net.Listener
	if c.Node.API != "" { // Both ports come before a join, which uses up a number.
		if operators, err = api.Listen(c.Node.API); err != nil {
			return err
		}
		defer operators.Close() //nolint:errcheck // Likewise.
	}
	s, err := server.Open(c)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	served := make(chan error, 1)
	go func() { served <- s.Serve(clients) }()
	if operators != nil {
		defer closeSoon(api.ServeReplica(monitored{s.Replica(), s}, operators))
	}
	go func() {
		err := s.Replica().CatchUp(ctx)
		if _, onlyVotes := errors.AsType[*node.NotLearnerError](err); onlyVotes {
			say(out, "%s: this process has no replica, and serves no clients", readyLine)
		} else if err == nil {
			say(out, "%s: %s", readyLine, c.Effective().Advertise)
		}
	}()
	select {
	case <-ctx.Done():
	case <-s.Replica().Done(): // Close returns the reason.
	case err = <-served:
	}
	return err
}

// monitored is a replica with the metrics of its server.
type monitored struct {
	*machine.Replica[*store.Store]
	server *server.Server
}

func (m monitored) Monitor() *metrics.Monitor {
	monitor := m.Replica.Monitor()
	monitor.Register(prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "paxon_etcd_slow_clients_total", Help: "Slow clients of etcd's API that were closed.",
	}, func() float64 { return float64(m.server.SlowClients()) }))
	return monitor
}

// closeSoon gives the requests of operators a second.
func closeSoon(operators *api.Server) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_ = operators.Close(ctx) // The process ends either way.
}
