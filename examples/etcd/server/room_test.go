package server

import (
	"context"
	"fmt"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/tap"

	"paxon/examples/etcd/store"
)

const smallRoom = 8 << 20

// stalling is a connection that stops after so many bytes in each direction.
type stalling struct {
	net.Conn
	reads, writes int
	until         <-chan struct{}
}

func (s *stalling) Read(b []byte) (int, error) {
	if s.reads <= 0 {
		<-s.until
	}
	n, err := s.Conn.Read(b)
	s.reads -= n
	return n, err
}

func (s *stalling) Write(b []byte) (int, error) {
	if s.writes -= len(b); s.writes < 0 {
		<-s.until
	}
	return s.Conn.Write(b)
}

// stalled returns a connection to p1 that reads and writes only so many bytes.
func (c *cluster) stalled(reads, writes int) *grpc.ClientConn {
	return c.through(func(conn net.Conn) net.Conn { return &stalling{conn, reads, writes, c.ctx.Done()} })
}

// through returns a wrapped connection to p1.
func (c *cluster) through(wrap func(net.Conn) net.Conn) *grpc.ClientConn {
	dial := func(ctx context.Context, _ string) (net.Conn, error) {
		conn, err := c.listeners[1].DialContext(ctx)
		return wrap(conn), err
	}
	conn, err := grpc.NewClient("passthrough:///localhost", grpc.WithContextDialer(dial),
		grpc.WithTransportCredentials(insecure.NewCredentials()))
	require.NoError(c.t, err)
	c.t.Cleanup(func() { conn.Close() })
	return conn
}

// fill puts 512 keys of 1,000 bytes.
func (c *cluster) fill(at client) {
	for i := range 4 {
		txn := &pb.TxnRequest{}
		for k := range 128 {
			put := &pb.PutRequest{Key: fmt.Append(nil, "k", i, "/", k), Value: make([]byte, 1000)}
			op := &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}}
			txn.Success = append(txn.Success, op)
		}
		_, err := at.Txn(c.ctx, txn)
		require.NoError(c.t, err)
	}
}

func filledKeys() *pb.RangeRequest { return &pb.RangeRequest{Key: []byte("k"), RangeEnd: []byte("l")} }

// scans returns a transaction with a put and so many ranges.
func scans(n int) *pb.TxnRequest {
	scan := &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: filledKeys()}}
	put := &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: []byte("x")}}}
	return &pb.TxnRequest{Success: append(slices.Repeat([]*pb.RequestOp{scan}, n), put)}
}

func watchOf(r *pb.WatchCreateRequest) *pb.WatchRequest {
	return &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: r}}
}

func TestSlowClientsStayInTheRoomAndGiveWay(t *testing.T) {
	const plenty = 1 << 30
	large := &pb.PutRequest{Key: []byte("large"), Value: make([]byte, 300_000)}
	for name, slow := range map[string]func(c *cluster){
		"put": func(c *cluster) { _, _ = pb.NewKVClient(c.stalled(plenty, 100_000)).Put(c.ctx, large) },
		"range": func(c *cluster) {
			_, _ = pb.NewKVClient(c.stalled(5000, plenty)).Range(c.ctx, filledKeys())
		},
		"txn": func(c *cluster) { _, _ = pb.NewKVClient(c.stalled(5000, plenty)).Txn(c.ctx, scans(1)) },
		"range stream": func(c *cluster) {
			_, _ = pb.NewKVClient(c.stalled(5000, plenty)).RangeStream(c.ctx, filledKeys())
		},
		"no request": func(c *cluster) {
			desc := &grpc.StreamDesc{ClientStreams: true}
			_, _ = c.stalled(plenty, plenty).NewStream(c.ctx, desc, pb.KV_Put_FullMethodName)
		},
		"watch": func(c *cluster) {
			if s, err := pb.NewWatchClient(c.stalled(5000, plenty)).Watch(c.ctx); err == nil {
				_ = s.Send(watchOf(&pb.WatchCreateRequest{RangeEnd: []byte{0}, StartRevision: 1}))
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, Config{ClientBytes: smallRoom, MaxConnections: 21}, func(c *cluster) {
				watching, leave := context.WithCancel(c.ctx)
				defer leave()
				at, room := c.at(1), c.servers[1].room
				c.fill(at)
				for range 20 {
					go slow(c)
				}
				var most int64
				for range 20 {
					c.put(at, "healthy", 0)
					most = max(most, room.Used())
					pass(100 * time.Millisecond)
				}
				require.Greater(c.t, most, int64(100_000))
				require.Less(c.t, most, int64(smallRoom/2+smallRoom/4))
				_, err := at.Put(c.ctx, large)
				require.NoError(c.t, err)
				all, err := at.Range(c.ctx, filledKeys())
				require.NoError(c.t, err)
				require.Len(c.t, all.Kvs, 512)
				pass(20 * time.Second)
				for range 21 { // These need the places of the slow ones, and keep them by a watch.
					if s, err := c.at(1).Watch(watching); err == nil {
						require.NoError(c.t, s.Send(watchOf(&pb.WatchCreateRequest{Key: []byte("none")})))
					}
					pass(time.Millisecond)
				}
				leave()
				pass(time.Second)
				require.Positive(c.t, c.servers[1].SlowClients())
				require.Zero(c.t, room.Used())
			})
		})
	}
}

func TestCallsBeyondTheRoomGetAClearErrorAndHaveNoEffect(t *testing.T) {
	run(t, Config{ClientBytes: smallRoom}, func(c *cluster) {
		at, errs := c.at(1), make([]error, 30)
		first := c.put(at, "first", 0)
		var calls sync.WaitGroup
		for i := range errs {
			calls.Go(func() {
				_, errs[i] = at.Put(c.ctx, &pb.PutRequest{Key: []byte("large"), Value: make([]byte, 500_000)})
			})
		}
		calls.Wait()
		refused := slices.DeleteFunc(errs, func(err error) bool { return err == nil })
		require.NotEmpty(c.t, refused)
		require.Less(c.t, len(refused), 30)
		for _, err := range refused {
			require.ErrorIs(c.t, err, rpctypes.ErrGRPCRequestTooManyRequests)
		}
		require.EqualValues(c.t, 30-len(refused)+1, c.put(at, "last", 0)-first)
		pass(time.Second)
		require.Zero(c.t, c.servers[1].room.Used())
	})
}

func TestACallThatEndsWithoutItsRequestGetsAnError(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		ctx, cancel := context.WithTimeout(c.ctx, time.Second)
		defer cancel()
		conn := c.through(func(plain net.Conn) net.Conn { return plain })
		call, err := conn.NewStream(ctx, &grpc.StreamDesc{ClientStreams: true}, pb.KV_Put_FullMethodName)
		require.NoError(c.t, err)
		require.NoError(c.t, call.CloseSend())
		require.ErrorContains(c.t, call.RecvMsg(&pb.PutResponse{}), "no request message")
	})
}

func TestAListAndARevisionMayBeLargerThanTheRoom(t *testing.T) {
	run(t, Config{ClientBytes: 256 << 10}, func(c *cluster) {
		at, events := c.at(1), c.watch(c.ctx, c.at(1))
		for i := range 1000 {
			put := &pb.PutRequest{Key: fmt.Append(nil, "k", i), Value: make([]byte, 500)}
			require.NoError(c.t, c.servers[1].Replica().Submit(c.ctx, store.Encode(put), nil))
		}
		for got := 0; got < 1000; {
			r, err := events.Recv()
			require.NoError(c.t, err)
			got += len(r.Events)
		}
		all, err := at.Range(c.ctx, filledKeys())
		require.NoError(c.t, err)
		require.Len(c.t, all.Kvs, 1000)
		_, err = at.DeleteRange(c.ctx, &pb.DeleteRangeRequest{Key: []byte("k"), RangeEnd: []byte("l")})
		require.NoError(c.t, err)
		r, err := events.Recv()
		require.NoError(c.t, err)
		require.Len(c.t, r.Events, 1000)
	})
}

func TestTheWatchersOfOneConnectionLeaveRoomForOthers(t *testing.T) {
	run(t, Config{ClientBytes: 1 << 20}, func(c *cluster) {
		greedy, r := c.watch(c.ctx, c.at(1)), &pb.WatchResponse{}
		create := func() {
			require.NoError(c.t, greedy.Send(watchOf(&pb.WatchCreateRequest{Key: []byte("a")})))
			require.NoError(c.t, greedy.RecvMsg(r))
		}
		for n := 0; !r.Canceled; n++ {
			require.Less(c.t, n, 300)
			create()
		}
		require.Equal(c.t, "etcdserver: too many requests", r.CancelReason)
		other := c.at(1)
		for range 8 {
			c.watch(c.ctx, other)
		}
		cancel := &pb.WatchRequest_CancelRequest{CancelRequest: &pb.WatchCancelRequest{WatchId: 1}}
		require.NoError(c.t, greedy.Send(&pb.WatchRequest{RequestUnion: cancel}))
		require.NoError(c.t, greedy.RecvMsg(r))
		create()
		require.False(c.t, r.Canceled)
		pass(2 * time.Minute)
		c.put(other, "a", 0)
		require.NoError(c.t, greedy.RecvMsg(r), "an idle watch does not lag")
	})
}

func TestAnIdleConnectionGivesUpItsPlace(t *testing.T) {
	run(t, Config{MaxConnections: 2}, func(c *cluster) {
		events := c.watch(c.ctx, c.at(1))
		c.put(c.at(1), "idle", 0)
		pass(2 * time.Second)
		c.watch(c.ctx, c.at(1))
		pass(2 * time.Second)
		_, err := c.at(1).Range(c.ctx, filledKeys())
		require.Equal(c.t, codes.Unavailable, status.Code(err))
		c.put(c.at(2), "later", 0)
		for range 2 {
			_, err = events.Recv()
			require.NoError(c.t, err)
		}
	})
}

func TestALargeTransactionIsAppliedOnceOrRefused(t *testing.T) {
	run(t, Config{}, func(c *cluster) {
		at := c.at(1)
		c.fill(at)
		for _, limited := range []bool{false, true} { // First the process checks, and then the replicas.
			require.Equal(c.t, limited, c.servers[1].limited.Load())
			before := c.put(at, "x", 0)
			_, err := at.Txn(c.ctx, scans(127))
			require.ErrorContains(c.t, err, "nothing has changed")
			done, err := at.Txn(c.ctx, scans(2))
			require.NoError(c.t, err)
			require.Len(c.t, done.Responses[1].GetResponseRange().Kvs, 512)
			require.Equal(c.t, before+1, done.Header.Revision)
			pass(5 * time.Second)
		}
	})
}

func TestAProgramMayHaveATapHandleOfItsOwn(t *testing.T) {
	var calls atomic.Int64
	count := grpc.InTapHandle(func(ctx context.Context, _ *tap.Info) (context.Context, error) {
		calls.Add(1)
		return ctx, nil
	})
	run(t, Config{Options: []grpc.ServerOption{count}}, func(c *cluster) {
		c.put(c.at(1), "k", 0)
		require.Positive(c.t, calls.Load())
	})
}
