package server

import (
	"cmp"
	"context"
	"errors"
	"hash/fnv"
	"net"
	"sync"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"

	"paxon/examples/etcd/internal/room"
	"paxon/examples/etcd/store"
	"paxon/examples/etcd/watch"
	"paxon/internal/ports"
	"paxon/machine"
	"paxon/node"
)

// Server is one process of a cluster, from one start to its end.
type Server struct {
	config    Config
	clusterID uint64
	replica   *machine.Replica[*store.Store]
	size      func() int64 // Store.Size, the one method that needs no Read or View.
	hub       *watch.Hub
	grpc      *grpc.Server
	room      *room.Room
	journal   journal
	limited   atomic.Bool // The version in force is known to have the limits of store.Admit.

	running context.Context // It ends with the replica.
	chores  sync.WaitGroup
}

// Open starts a process. It does not wait for the other processes. The caller must Close it.
func Open(c Config) (*Server, error) { return open(c, time.Now) }

func open(c Config, clock func() time.Time) (*Server, error) {
	if err := c.checkOwn(); err != nil {
		return nil, err
	}
	if c.TLS.Cert != "" { // A join would use up a number before newGRPC fails.
		if err := c.TLS.Check(); err != nil {
			return nil, node.AtKey("tls", err)
		}
	}
	s := &Server{config: c.Effective(), hub: watch.NewHub()}
	state := store.New(s.hub)
	if err := s.journal.open(c.Journal, state); err != nil {
		return nil, node.AtKey("journal", err)
	}
	replica, err := machine.Open(machine.Config{
		Node: c.Node, ImageBytes: c.ImageBytes, FirstVersion: 1, Version: store.Version, Clock: clock,
	}, state)
	if err != nil {
		return nil, errors.Join(err, s.journal.close())
	}
	s.replica, s.size, s.clusterID = replica, state.Size, hash(replica.Node().Config().Cluster)
	warn := func(client string) {
		replica.Node().Log().WithField("client", client).Warn("closed a slow client that holds up others")
	}
	s.room = room.New(s.config.ClientBytes, min(s.config.MaxConnections, ports.Connections()), warn)
	if s.grpc, err = s.newGRPC(); err != nil {
		return nil, errors.Join(err, replica.Close(), s.journal.close())
	}
	running, stop := context.WithCancelCause(context.Background())
	s.running = running
	s.chores.Go(func() {
		<-replica.Done()
		stop(rpctypes.ErrGRPCStopped)
	})
	s.chores.Go(func() { _ = replica.Lead(running, s.lead) }) // Close returns why the replica has stopped.
	s.chores.Go(func() { s.announce(running) })
	s.chores.Go(func() { every(running, time.Second, s.sweep) })
	s.chores.Go(func() { every(running, leadInterval, s.noteVersion) })
	s.chores.Go(func() { s.room.Run(running) })
	return s, nil
}

func (s *Server) newGRPC() (*grpc.Server, error) {
	with := insecure.NewCredentials()
	if s.config.TLS.Cert != "" {
		config, err := s.config.TLS.Server(s.replica.Node().Log())
		if err != nil {
			return nil, node.AtKey("tls", err)
		}
		with = credentials.NewTLS(config)
	}
	isStream := func(method string) bool {
		return method == pb.Watch_Watch_FullMethodName || method == pb.Lease_LeaseKeepAlive_FullMethodName
	}
	options := append([]grpc.ServerOption{
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 5 * time.Second}),
		// A new goroutine for each call would grow its stack each time, which takes a tenth of a read.
		grpc.NumStreamWorkers(1024),
	}, s.config.Options...)
	const largest = requestBytes + 512<<10 // A request just too long gets etcd's error.
	g := grpc.NewServer(s.room.Options(with, largest, isStream, options)...)
	services := room.Services{Server: g}
	pb.RegisterKVServer(services, kvService{Server: s})
	pb.RegisterWatchServer(services, watchService{Server: s})
	pb.RegisterLeaseServer(services, leaseService{Server: s})
	pb.RegisterClusterServer(services, clusterService{Server: s})
	pb.RegisterMaintenanceServer(services, maintenanceService{Server: s})
	return g, nil
}

// Serve serves the clients of a listener, which it closes. It returns nil after Close.
//
// Like etcd, it accepts no client until the process has caught up once. A process begins at its last image,
// so a watch from the present would otherwise repeat old events.
//
// With the seasons roles and cheap, a process may have no replica. It only votes, and closes the listener at
// once, so that clients turn to another process.
func (s *Server) Serve(l net.Listener) error {
	if err := s.config.clientsPort().CheckAt(l.Addr()); err != nil {
		return errors.Join(node.AtKey("listen", err), l.Close())
	}
	if s.replica.CatchUp(s.running) != nil {
		err := l.Close()
		<-s.running.Done() // Close returns why the replica has stopped.
		return err
	}
	if s.replica.Node().RestoredAt() > 0 {
		// The first command raises the revision, and no client must see the lower one. After an error, the
		// replica has stopped, or has fetched a later state.
		_, _ = s.replica.Do(s.running, store.Encode(store.Sweep{}))
	}
	if err := s.grpc.Serve(l); !errors.Is(err, grpc.ErrServerStopped) {
		return err
	}
	return nil
}

// Replica is the replica under the server, for its status, members and backups.
func (s *Server) Replica() *machine.Replica[*store.Store] { return s.replica }

// SlowClients returns how many slow clients were closed because others lacked their memory or their place.
func (s *Server) SlowClients() uint64 { return s.room.Slow() }

// Close waits up to 5 s for the writes in flight, and stops the process. It returns the failure of the
// process, if there was one.
func (s *Server) Close() error {
	err := s.replica.Close()
	s.grpc.Stop()
	s.chores.Wait()
	return cmp.Or(err, s.journal.close())
}

// sign completes the header of a response. Paxon has no terms of Raft.
func (s *Server) sign(h *pb.ResponseHeader) *pb.ResponseHeader {
	h.ClusterId, h.MemberId, h.RaftTerm = s.clusterID, uint64(s.replica.Node().ID()), 1
	return h
}

func hash(name string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(name))
	return h.Sum64()
}
