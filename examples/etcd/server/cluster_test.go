package server

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/test/bufconn"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// cluster is three servers in memory and in virtual time.
type cluster struct {
	*nodetest.Cluster
	t         *testing.T
	ctx       context.Context
	config    Config // That of the next start.
	servers   map[process.ID]*Server
	listeners map[process.ID]*bufconn.Listener
	ahead     [4]atomic.Int64 // The error of each clock.
}

// client has the stubs of one connection.
type client struct {
	pb.KVClient
	pb.WatchClient
	pb.LeaseClient
	pb.ClusterClient
	pb.MaintenanceClient
}

func run(t *testing.T, config Config, test func(c *cluster)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
		defer cancel()
		c := &cluster{
			t: t, ctx: ctx, config: config,
			servers: map[process.ID]*Server{}, listeners: map[process.ID]*bufconn.Listener{},
		}
		var opened []*Server
		t.Cleanup(func() { // After that of nodetest.
			for _, s := range opened {
				_ = s.Close() // It has the error of a kill.
			}
		})
		start := func(n node.Config) (*node.Node, error) {
			config := c.config
			config.Node, config.Listen = n, n.Process.String()+":2379"
			config.Node.RetainBytes = 1
			s, err := open(config, func() time.Time {
				return time.Now().Add(time.Duration(c.ahead[n.Process].Load()))
			})
			if err != nil {
				return nil, err
			}
			l := bufconn.Listen(1 << 16)
			go s.Serve(l) //nolint:errcheck // The calls would fail.
			c.servers[n.Process], c.listeners[n.Process], opened = s, l, append(opened, s)
			return s.Replica().Node(), nil
		}
		c.Cluster = nodetest.New(t, nodetest.Config{Variant: config.Node.Variant, Open: start})
		c.heal()
		test(c)
	})
}

// heal leaves a delay on all links. Without one, two leaders could abort each other while no time passes.
func (c *cluster) heal() {
	c.Heal()
	for _, from := range c.Processes() {
		for _, to := range c.Processes() {
			if from != to {
				c.Delay(from, to, time.Millisecond)
			}
		}
	}
}

func (c *cluster) at(p process.ID) client { return c.dial(p, insecure.NewCredentials()) }

func (c *cluster) dial(p process.ID, with credentials.TransportCredentials) client {
	l := c.listeners[p]
	dial := func(ctx context.Context, _ string) (net.Conn, error) { return l.DialContext(ctx) }
	conn, err := grpc.NewClient("passthrough:///localhost", grpc.WithTransportCredentials(with),
		grpc.WithContextDialer(dial))
	require.NoError(c.t, err)
	c.t.Cleanup(func() { conn.Close() })
	return client{
		pb.NewKVClient(conn), pb.NewWatchClient(conn), pb.NewLeaseClient(conn), pb.NewClusterClient(conn),
		pb.NewMaintenanceClient(conn),
	}
}

func (c *cluster) put(at client, key string, lease int64) (revision int64) {
	r, err := at.Put(c.ctx, &pb.PutRequest{Key: []byte(key), Value: []byte("value"), Lease: lease})
	require.NoError(c.t, err)
	return r.Header.Revision
}

// watch begins a watch of all keys.
func (c *cluster) watch(ctx context.Context, at client) pb.Watch_WatchClient {
	stream, err := at.Watch(ctx)
	require.NoError(c.t, err)
	create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{RangeEnd: []byte{0}}}
	require.NoError(c.t, stream.Send(&pb.WatchRequest{RequestUnion: create}))
	created, err := stream.Recv()
	require.NoError(c.t, err)
	require.True(c.t, created.Created && !created.Canceled)
	return stream
}

// pass lets virtual time pass.
func pass(d time.Duration) { <-time.After(d) }
