//go:build long

package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/url"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protopath"
	"google.golang.org/protobuf/reflect/protorange"
	"google.golang.org/protobuf/reflect/protoreflect"

	"paxon/bench/tables"
	"paxon/examples/etcd/server"
	"paxon/node"
	ids "paxon/process"
)

// ES1: both servers give the same responses, errors and events for random requests. Paxon's server restarts
// from an image between the rounds. PAXON_SEED chooses another seed, and PAXON_ROUNDS a longer run.
func TestSameAnswersAsEtcd(t *testing.T) {
	seed, _ := strconv.ParseUint(os.Getenv("PAXON_SEED"), 10, 64)
	rounds, _ := strconv.Atoi(os.Getenv("PAXON_ROUNDS"))
	p := &pair{t: t, d: &drawer{Rand: rand.New(rand.NewPCG(seed, 0)), revision: 1}, seen: map[string]int{}}
	p.both[0] = startEtcd(t)
	dir := t.TempDir()
	for range cmp.Or(rounds, 10) {
		s, connection := startPaxon(t, dir)
		p.both[1] = connection
		p.watched(func() {
			for range 200 {
				p.request()
			}
		})
		for range 50 { // Compactions race with etcd's look-up of previous values, so no watch runs.
			if p.request(); p.d.oneIn(15) {
				r := &pb.CompactionRequest{Revision: p.d.near(1), Physical: p.d.oneIn(2)}
				p.call(pb.KV_Compact_FullMethodName, r, &pb.CompactionResponse{})
			}
		}
		_, err := s.Replica().Truncate(t.Context())
		require.NoError(t, errors.Join(err, connection.Close(), s.Close()))
	}
	_, p.both[1] = startPaxon(t, dir)
	p.limits()
	for _, err := range []error{
		rpctypes.ErrGRPCEmptyKey, rpctypes.ErrGRPCKeyNotFound, rpctypes.ErrGRPCValueProvided,
		rpctypes.ErrGRPCLeaseProvided, rpctypes.ErrGRPCTooManyOps, rpctypes.ErrGRPCDuplicateKey,
		rpctypes.ErrGRPCInvalidSortOption, rpctypes.ErrGRPCCompacted, rpctypes.ErrGRPCFutureRev,
		rpctypes.ErrGRPCLeaseNotFound, rpctypes.ErrGRPCLeaseExist, rpctypes.ErrGRPCLeaseTTLTooLarge,
		rpctypes.ErrGRPCRequestTooLarge,
	} {
		require.Positive(t, p.seen[err.Error()], "no request has drawn %v", err)
	}
	for _, what := range []string{"success", "event", "refused watch", "compacted watch"} {
		require.Positive(t, p.seen[what], "there was no %s", what)
	}
	t.Logf("%d responses and %d events were the same", p.seen["success"], p.seen["event"])
}

func startEtcd(t *testing.T) *grpc.ClientConn {
	t.Helper()
	addresses, err := tables.Addresses(2)
	require.NoError(t, err)
	c := embed.NewConfig()
	c.Dir, c.UnsafeNoFsync, c.ZapLoggerBuilder = t.TempDir(), true, embed.NewZapLoggerBuilder(zap.NewNop())
	c.ListenClientUrls = []url.URL{{Scheme: "http", Host: addresses[0]}}
	c.ListenPeerUrls = []url.URL{{Scheme: "http", Host: addresses[1]}}
	c.AdvertiseClientUrls, c.AdvertisePeerUrls = c.ListenClientUrls, c.ListenPeerUrls
	c.InitialCluster = c.InitialClusterFromName(c.Name)
	e, err := embed.StartEtcd(c)
	require.NoError(t, err)
	t.Cleanup(e.Close)
	<-e.Server.ReadyNotify()
	return dial(t, addresses[0])
}

func startPaxon(t *testing.T, dir string) (*server.Server, *grpc.ClientConn) {
	t.Helper()
	links, err := tables.Addresses(1)
	require.NoError(t, err)
	s, err := server.Open(server.Config{Node: node.Config{
		Cluster: "same", Process: 1, Dir: dir, Log: "error", Peers: map[ids.ID]string{1: links[0]},
		AutoInit: true,
	}})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	go s.Serve(l) //nolint:errcheck // The calls would fail.
	connection := dial(t, l.Addr().String())
	_, err = pb.NewKVClient(connection).Range(t.Context(), &pb.RangeRequest{Key: []byte("caught up")})
	require.NoError(t, err)
	return s, connection
}

func dial(t *testing.T, address string) *grpc.ClientConn {
	t.Helper()
	c, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(64<<20)))
	require.NoError(t, err)
	t.Cleanup(func() { c.Close() })
	return c
}

// pair is connections to etcd and to Paxon.
type pair struct {
	t    *testing.T
	both [2]*grpc.ClientConn
	d    *drawer
	seen map[string]int
}

func (p *pair) request() {
	d := p.d
	d.endless = d.oneIn(4)
	switch n := d.IntN(100); {
	case n < 22:
		p.call(pb.KV_Put_FullMethodName, d.put(), &pb.PutResponse{})
	case n < 42:
		p.call(pb.KV_Range_FullMethodName, d.read(), &pb.RangeResponse{})
	case n < 45:
		p.stream(d.read())
	case n < 49:
		p.call(pb.KV_DeleteRange_FullMethodName, d.deletion(), &pb.DeleteRangeResponse{})
	case n < 88:
		p.call(pb.KV_Txn_FullMethodName, d.txn(2), &pb.TxnResponse{})
	case n < 93:
		r := &pb.LeaseGrantRequest{ID: d.lease(), TTL: pick[int64](d, 3600, 7200, 1<<30, 9e9+1)}
		p.call(pb.Lease_LeaseGrant_FullMethodName, r, &pb.LeaseGrantResponse{})
	case n < 95:
		r := &pb.LeaseRevokeRequest{ID: d.lease()}
		p.call(pb.Lease_LeaseRevoke_FullMethodName, r, &pb.LeaseRevokeResponse{})
	case n < 96: // The first answer of the stream.
		r := &pb.LeaseKeepAliveRequest{ID: d.lease()}
		p.call(pb.Lease_LeaseKeepAlive_FullMethodName, r, &pb.LeaseKeepAliveResponse{})
	case n < 99:
		r := &pb.LeaseTimeToLiveRequest{ID: d.lease(), Keys: !d.oneIn(4)}
		p.call(pb.Lease_LeaseTimeToLive_FullMethodName, r, &pb.LeaseTimeToLiveResponse{})
	default:
		p.call(pb.Lease_LeaseLeases_FullMethodName, &pb.LeaseLeasesRequest{}, &pb.LeaseLeasesResponse{})
	}
}

// limits tries sizes around the limits, and leases that would expire.
func (p *pair) limits() {
	for i, size := range []int{3<<19 - 100, 3<<19 - 100, 3<<19 - 100, 3 << 19, 2 << 20} {
		r := &pb.PutRequest{Key: fmt.Append(nil, "large", i), Value: make([]byte, size)}
		p.call(pb.KV_Put_FullMethodName, r, &pb.PutResponse{})
	}
	p.stream(&pb.RangeRequest{Key: []byte{0}, RangeEnd: []byte{0}})
	for id, ttl := range []int64{-1, 0, 1, 3, 9e9} {
		r := &pb.LeaseGrantRequest{ID: int64(100 + id), TTL: ttl}
		p.call(pb.Lease_LeaseGrant_FullMethodName, r, &pb.LeaseGrantResponse{})
	}
}

type response interface {
	proto.Message
	GetHeader() *pb.ResponseHeader
}

func (p *pair) call(method string, request proto.Message, empty response) {
	p.compare(request, func(c *grpc.ClientConn) (response, error) {
		r := proto.CloneOf(empty)
		return r, c.Invoke(p.t.Context(), method, request, r)
	})
}

// stream compares the sum of the parts, whose sizes are up to the server. With a sort target and no order,
// etcd continues after the wrong key, and differs from its own Range. So that case is left out.
func (p *pair) stream(request *pb.RangeRequest) {
	if request.SortOrder == pb.RangeRequest_NONE {
		request.SortTarget = pb.RangeRequest_KEY
	}
	p.compare(request, func(c *grpc.ClientConn) (response, error) {
		whole := &pb.RangeResponse{}
		parts, err := pb.NewKVClient(c).RangeStream(p.t.Context(), request)
		for err == nil {
			var part *pb.RangeStreamResponse
			part, err = parts.Recv()
			proto.Merge(whole, part.GetRangeResponse())
		}
		if errors.Is(err, io.EOF) {
			return whole, nil
		} else if status.Code(err) == codes.Unimplemented {
			return whole, status.Error(codes.Unimplemented, "in words of its own")
		}
		return whole, err
	})
}

func (p *pair) compare(request proto.Message, ask func(*grpc.ClientConn) (response, error)) {
	want, wantErr := ask(p.both[0])
	got, err := ask(p.both[1])
	require.Equal(p.t, fmt.Sprint(wantErr), fmt.Sprint(err), "%T %.2000v", request, request)
	if err != nil {
		p.seen[err.Error()]++
		return
	}
	p.seen["success"]++
	p.equal(want, got, request)
	_, compacts := request.(*pb.CompactionRequest)
	if revision := want.GetHeader().GetRevision(); revision != p.d.revision || compacts { // Compare all keys.
		p.d.revision = revision
		var all [2]pb.RangeResponse
		for i, c := range p.both {
			r := &pb.RangeRequest{Key: []byte{0}, RangeEnd: []byte{0}, Serializable: true}
			require.NoError(p.t, c.Invoke(p.t.Context(), pb.KV_Range_FullMethodName, r, &all[i]))
		}
		p.equal(&all[0], &all[1], request)
	}
}

func (p *pair) equal(want, got, request proto.Message) {
	if !proto.Equal(plain(want), plain(got)) {
		p.t.Fatalf("%T %.2000v\netcd:  %.4000v\nPaxon: %.4000v", request, request, want, got)
	}
}

// plain removes from a response what depends on the server's identity, the clock, or the order of a map.
func plain(m proto.Message) proto.Message {
	_ = protorange.Range(m.ProtoReflect(), func(path protopath.Values) error {
		part, ok := path.Index(-1).Value.Interface().(protoreflect.Message)
		if !ok {
			return nil
		}
		switch r := part.Interface().(type) {
		case *pb.ResponseHeader:
			r.ClusterId, r.MemberId, r.RaftTerm = 0, 0, 0
		case *pb.LeaseTimeToLiveResponse:
			r.TTL = min(r.TTL, 1800)
			slices.SortFunc(r.Keys, bytes.Compare)
		case *pb.LeaseLeasesResponse:
			slices.SortFunc(r.Leases, func(a, b *pb.LeaseStatus) int { return cmp.Compare(a.ID, b.ID) })
		}
		return nil
	})
	return m
}

// watched runs requests under random watches, and compares what each watcher has got.
func (p *pair) watched(requests func()) {
	ctx, cancel := context.WithTimeout(p.t.Context(), 2*time.Minute)
	defer cancel()
	creations := []*pb.WatchCreateRequest{{Key: []byte{0}, RangeEnd: []byte{0}, PrevKv: true}}
	for range 12 {
		creations = append(creations, p.d.watch())
	}
	var streams [2]*watches
	for i, c := range p.both {
		streams[i] = openWatches(ctx, p.t, c, creations)
	}
	for i, r := range creations {
		p.equal(streams[0].created[i], streams[1].created[i], r)
	}
	requests()
	for range 3 { // All watchers have begun after these.
		p.call(pb.KV_Put_FullMethodName, &pb.PutRequest{Key: []byte("a")}, &pb.PutResponse{})
	}
	streams[0].drain()
	streams[1].drain()
	for i, r := range creations {
		created := streams[0].created[i]
		want, got := streams[0].sum(created.WatchId), streams[1].sum(created.WatchId)
		p.equal(want, got, r)
		p.seen["event"] += len(got.Events)
		if created.Canceled {
			p.seen["refused watch"]++
		} else if got.CompactRevision > 0 {
			p.seen["compacted watch"]++
		}
	}
}

// watches is one stream, and all that it has received.
type watches struct {
	t        *testing.T
	stream   pb.Watch_WatchClient
	arriving chan *pb.WatchResponse
	created  []*pb.WatchResponse
	others   []*pb.WatchResponse
}

func openWatches(
	ctx context.Context, t *testing.T, c *grpc.ClientConn, all []*pb.WatchCreateRequest,
) *watches {
	t.Helper()
	stream, err := pb.NewWatchClient(c).Watch(ctx)
	require.NoError(t, err)
	w := &watches{t: t, stream: stream, arriving: make(chan *pb.WatchResponse, 1<<14)}
	go func() {
		defer close(w.arriving)
		for r, err := stream.Recv(); err == nil; r, err = stream.Recv() {
			w.arriving <- r
		}
	}()
	for i, r := range all {
		create := &pb.WatchRequest_CreateRequest{CreateRequest: r}
		require.NoError(t, stream.Send(&pb.WatchRequest{RequestUnion: create}))
		for len(w.created) <= i {
			w.note(<-w.arriving)
		}
	}
	return w
}

func (w *watches) note(r *pb.WatchResponse) {
	require.NotNil(w.t, r, "the stream has ended")
	if r.Created {
		w.created = append(w.created, r)
		return
	}
	w.others = append(w.others, r)
	if r.CompactRevision > 0 { // As etcd's client does.
		cancel := &pb.WatchRequest_CancelRequest{CancelRequest: &pb.WatchCancelRequest{WatchId: r.WatchId}}
		require.NoError(w.t, w.stream.Send(&pb.WatchRequest{RequestUnion: cancel}))
	}
}

// drain receives up to a progress notification. etcd ignores a request for one while a watcher is behind.
func (w *watches) drain() {
	progress := &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}}
	for ticks := time.Tick(10 * time.Millisecond); ; {
		select {
		case <-ticks:
			require.NoError(w.t, w.stream.Send(&pb.WatchRequest{RequestUnion: progress}))
		case r := <-w.arriving:
			if r.GetWatchId() == -1 {
				return
			}
			w.note(r)
		}
	}
}

// sum joins the responses of a watcher, because their number is up to the server.
func (w *watches) sum(id int64) *pb.WatchResponse {
	sum := &pb.WatchResponse{}
	for _, r := range w.others {
		if r.WatchId == id {
			sum.Events, sum.Canceled = append(sum.Events, r.Events...), sum.Canceled || r.Canceled
			sum.CompactRevision = max(sum.CompactRevision, r.CompactRevision)
		}
	}
	return sum
}
