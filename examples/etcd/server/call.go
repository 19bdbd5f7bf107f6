package server

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"paxon/examples/etcd/internal/room"
	"paxon/examples/etcd/store"
	"paxon/machine"
	"paxon/node"
	"paxon/tob"
)

// These are etcd's defaults.
const (
	// requestBytes is the size of the largest write.
	requestBytes = 3 << 19
	// requestTime is the longest that a call waits for the cluster.
	requestTime = 7 * time.Second
	// leaderlessTime is how long a stream that requires a leader lasts without one.
	leaderlessTime = 3 * time.Second
	// electionTime is how long a call that requires a leader waits for one.
	electionTime = time.Second
)

// firstRoom is the memory for the keys in the response to a write, until the replicas ask for more.
const firstRoom = 4 << 10

// response is any response of etcd's API.
type response interface {
	proto.Message
	GetHeader() *pb.ResponseHeader
}

// write applies a request at all replicas, and decodes its result into an empty response.
func write[R response](ctx context.Context, s *Server, request store.Request, empty R) (none R, err error) {
	command := store.Encode(request)
	if len(command) > requestBytes {
		return none, rpctypes.ErrGRPCRequestTooLarge
	}
	if s.lacksLeader(ctx) {
		return none, rpctypes.ErrGRPCNoLeader
	}
	room.Of(ctx).Prepaid() // A response without keys is short.
	if needsRoom(request) {
		err = s.applyWithin(ctx, request, command, empty)
	} else {
		err = s.apply(ctx, command, empty)
	}
	if err != nil {
		return none, err
	}
	s.sign(empty.GetHeader())
	return empty, nil
}

// needsRoom reports whether a request may return or copy keys of the store.
func needsRoom(request store.Request) bool {
	switch r := request.(type) {
	case *pb.PutRequest:
		return r.PrevKv || r.IgnoreValue
	case *pb.DeleteRangeRequest:
		return r.PrevKv
	case *pb.TxnRequest:
		return true
	}
	return false
}

// applyWithin takes the memory for the keys of a response before it sends the command. If the replicas find
// that it is too little, the command has no effect, and is sent again with more.
func (s *Server) applyWithin(
	ctx context.Context, request store.Request, command []byte, empty response,
) error {
	const copies = 3 // The result, the response, and its encoding.
	call, waiting := room.Of(ctx), ctx
	for bytes := firstRoom; ; {
		err := call.Await(ctx, copies*bytes)
		if err == nil && !s.limited.Load() { // In version 1, only this check protects the other processes.
			if unseen := s.view(ctx, func(m *store.Store) { err = m.Admit(request, bytes) }); unseen != nil {
				return s.translate(ctx, unseen)
			}
		}
		if err == nil {
			err = s.apply(waiting, store.Within(slices.Clip(command), bytes), empty)
		}
		lack, lacks := errors.AsType[*store.RoomError](err)
		if !lacks {
			return err
		}
		call.Take(-copies * bytes)
		// The keys may grow meanwhile. The result needs its memory also if the client has gone by then.
		bytes, waiting = lack.Bytes+lack.Bytes/4, context.WithoutCancel(ctx)
		if ctx.Err() != nil {
			return s.translate(ctx, ctx.Err())
		}
	}
}

func (s *Server) apply(ctx context.Context, command []byte, empty response) error {
	limited, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	result, err := s.replica.Do(limited, command)
	if err != nil {
		return s.translate(ctx, err)
	}
	return store.DecodeResult(result.Value, empty)
}

// readMany is read for an answer that may have any number of keys.
func readMany[R response](
	ctx context.Context, s *Server, serializable bool, answer func(*store.Store) (R, error),
) (none R, err error) {
	if !serializable { // The store is then new enough for each later view.
		nothing := func(*store.Store) (*pb.RangeResponse, error) {
			return &pb.RangeResponse{Header: &pb.ResponseHeader{}}, nil
		}
		if _, err := read(ctx, s, false, nothing); err != nil {
			return none, err
		}
	} else if s.lacksLeader(ctx) {
		return none, rpctypes.ErrGRPCNoLeader
	}
	return room.Build(ctx, func() (R, error) { return readHere(ctx, s, true, answer) })
}

// read answers from the store. The answer is linearizable, unless the client is content with a serializable
// one, which may be stale.
func read[R response](
	ctx context.Context, s *Server, serializable bool, answer func(*store.Store) (R, error),
) (r R, err error) {
	if s.lacksLeader(ctx) {
		return r, rpctypes.ErrGRPCNoLeader
	}
	return readHere(ctx, s, serializable, answer)
}

// readHere is read, also without a leader.
func readHere[R response](
	ctx context.Context, s *Server, serializable bool, answer func(*store.Store) (R, error),
) (r R, err error) {
	limited, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	see := func(state *store.Store) { r, err = answer(state) }
	var failure error
	if serializable {
		failure = s.view(limited, see)
	} else {
		runtime.Gosched() // The calls that have arrived together then share one round trip to a quorum.
		failure = s.replica.Read(limited, see)
	}
	if failure != nil {
		return r, s.translate(ctx, failure)
	}
	if err == nil {
		s.sign(r.GetHeader())
	}
	return r, err
}

// view is Replica.View, but waits while the replica has no valid state.
func (s *Server) view(ctx context.Context, see func(*store.Store)) error {
	for {
		if err := s.replica.Wait(ctx, tob.Position{}); err != nil {
			return err
		}
		if _, err := s.replica.View(see); !errors.Is(err, machine.ErrNoState) {
			return err
		}
	}
}

// translate returns etcd's error for one of the replica. The context is that of the client.
func (s *Server) translate(ctx context.Context, err error) error {
	_, tooLarge := errors.AsType[*node.TooLargeError](err)
	switch {
	case tooLarge:
		return rpctypes.ErrGRPCRequestTooLarge
	case ctx.Err() != nil:
		return status.FromContextError(ctx.Err()).Err()
	case s.replica.Err() != nil, errors.Is(err, machine.ErrClosed):
		return rpctypes.ErrGRPCStopped
	default:
		return rpctypes.ErrGRPCTimeout // Also for a lost result: clients take this for an unknown outcome.
	}
}

// lacksLeader reports whether the client requires a leader, and this process knows none for an
// electionTime. Paxon gives up a leader far sooner than etcd does, also for a short stall of its machine.
func (s *Server) lacksLeader(ctx context.Context) bool {
	n := s.replica.Node()
	if n.Leader() != 0 || !requiresLeader(ctx) {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, electionTime)
	defer cancel()
	return n.AwaitLeader(ctx) != nil
}

func requiresLeader(ctx context.Context) bool {
	values := metadata.ValueFromIncomingContext(ctx, rpctypes.MetadataRequireLeaderKey)
	return slices.Contains(values, rpctypes.MetadataHasLeader)
}

// handler serves a stream. Its other goroutines end the stream by fail.
type handler func(ctx context.Context, fail func(error)) error

// stream runs the handler of a stream. Its context also ends with the replica, and without a required leader.
// The client of an isolated process then turns to another one.
func (s *Server) stream(client context.Context, handle handler) error {
	if s.lacksLeader(client) {
		return rpctypes.ErrGRPCNoLeader
	}
	ctx, end := context.WithCancelCause(client)
	defer end(nil)
	defer context.AfterFunc(s.running, func() { end(rpctypes.ErrGRPCStopped) })()
	if requiresLeader(client) {
		lastLed := time.Now()
		go every(ctx, leaderlessTime/3, func(context.Context) error {
			if s.replica.Node().Leader() != 0 {
				lastLed = time.Now()
			} else if time.Since(lastLed) >= leaderlessTime {
				end(rpctypes.ErrGRPCNoLeader)
			}
			return nil
		})
	}
	// A handler may wait in Recv or Send, which only the return of this function ends.
	ended := make(chan error, 1)
	go func() { ended <- handle(ctx, end) }()
	select {
	case err := <-ended:
		if ctx.Err() == nil {
			return err
		}
	case <-ctx.Done():
	}
	return context.Cause(ctx)
}

// admitGrowth returns an error if the store has reached the quota.
func (s *Server) admitGrowth() error {
	if s.size() >= s.config.QuotaBytes {
		return rpctypes.ErrGRPCNoSpace
	}
	return nil
}
