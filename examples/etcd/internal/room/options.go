package room

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"net"
	"slices"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/experimental"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/tap"
	"google.golang.org/protobuf/proto"

	"paxon/internal/ports"
)

// Options returns the options that keep a server within the room. Its requests have at most largest bytes.
// IsStream reports whether the client of a method may send more than one. The server's other options follow.
// Credentials or a tap handle among them switch the room off.
func (r *Room) Options(
	with credentials.TransportCredentials, largest int, isStream func(method string) bool,
	others []grpc.ServerOption,
) []grpc.ServerOption {
	follow := []grpc.ServerOption{
		grpc.Creds(handshaker{with, r, largest}),
		grpc.InTapHandle(func(ctx context.Context, info *tap.Info) (context.Context, error) {
			return begin(ctx, info, !isStream(info.FullMethodName))
		}),
	}
	if !compatible(slices.Concat(follow, others)) {
		follow = []grpc.ServerOption{grpc.Creds(with)}
	}
	return slices.Concat(follow, []grpc.ServerOption{
		grpc.ForceServerCodecV2(codec{r}),
		grpc.ChainUnaryInterceptor(serveUnary), grpc.ChainStreamInterceptor(serveStream),
		grpc.MaxRecvMsgSize(largest), grpc.MaxHeaderListSize(16 << 10), grpc.ConnectionTimeout(longTime),
		grpc.ReadBufferSize(0), grpc.WriteBufferSize(16 << 10),
		// The buffers of gRPC's pool are up to 32 times as large as their content.
		experimental.BufferPool(mem.NopBufferPool{}),
		// A stream's window is the least, and gRPC widens it for each request that it reads. Windows that
		// adapt would cost a ping for each burst of requests.
		grpc.StaticStreamWindowSize(64 << 10), grpc.StaticConnWindowSize(16 << 20),
	}, others)
}

// compatible reports whether gRPC takes some options together. It panics at a second tap handle, and has no
// other way to tell of one.
func compatible(options []grpc.ServerOption) (ok bool) {
	defer func() { _ = recover() }()
	grpc.NewServer(options...).Stop()
	return true
}

// handshaker puts a conn inside the TLS of each connection.
type handshaker struct {
	credentials.TransportCredentials
	room    *Room
	largest int
}

func (h handshaker) ServerHandshake(raw net.Conn) (net.Conn, credentials.AuthInfo, error) {
	c := &conn{
		raw: raw, room: h.room, largest: h.largest, in: frames{skip: prefaceBytes},
		calls: map[uint32]*Call{}, reserve: pool{limit: ownBytes},
	}
	c.open, c.end = context.WithCancel(context.Background())
	if c.idleSince.Store(time.Now().UnixNano()); !h.room.admit(c) {
		return nil, nil, errors.New("all connections have calls")
	}
	ports.LimitUnsent(raw, 32<<10)
	secured, info, err := h.TransportCredentials.ServerHandshake(raw)
	if err != nil {
		c.drop()
		return nil, nil, err
	}
	c.Conn, c.reader = secured, bufio.NewReaderSize(secured, 4<<10)
	return c, info, nil
}

// begin makes the Call of a new stream. gRPC calls it on the goroutine that has just read the headers.
func begin(ctx context.Context, info *tap.Info, unary bool) (context.Context, error) {
	p, _ := peer.FromContext(ctx)
	local, ok := p.LocalAddr.(address)
	if !ok {
		return ctx, nil
	}
	c, headers := local.conn, 0
	for name, values := range info.Header {
		for _, value := range values {
			headers += len(name) + len(value) + 32
		}
	}
	call := &Call{conn: c, unary: unary, judged: make(chan struct{}, 1)}
	if c.in.has(flagEnd) { // No request follows these headers.
		call.noteJudged()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	call.closed = c.open.Err() != nil
	if unary && !call.change(&call.kept, callBytes+headers, short, long) ||
		!unary && !call.change(&call.kept, streamBytes+headers, lasting) {
		return ctx, ErrFull
	}
	c.calls[c.newest] = call
	c.idleSince.Store(0)
	call.settle(0)
	ctx, call.cancel = context.WithCancelCause(context.WithValue(ctx, callKey{}, call))
	return ctx, nil
}

// enter reports whether a handler may run. It must then leave.
func (c *Call) enter(abort context.CancelCauseFunc) bool {
	return c.locked(func() bool {
		c.abort, c.running = abort, !c.refused && !c.closed
		c.answered = !c.running
		c.settle(0)
		return c.running
	})
}

func (c *Call) leave() {
	c.conn.mu.Lock()
	defer c.conn.mu.Unlock()
	c.running, c.answered = false, true
	c.settle(0)
}

func serveUnary(
	ctx context.Context, request any, _ *grpc.UnaryServerInfo, serve grpc.UnaryHandler,
) (any, error) {
	c := Of(ctx)
	if c == nil {
		return serve(ctx, request)
	}
	if !c.enter(nil) {
		return nil, ErrFull
	}
	defer c.leave()
	if !c.Take(operationBytes * operations(request)) {
		return nil, ErrFull
	}
	response, err := serve(ctx, request)
	if err != nil {
		return nil, err
	}
	var need, size int
	if m, ok := response.(proto.Message); ok && c.prepaid { // Only this goroutine sets it.
		size = proto.MarshalOptions{UseCachedSize: true}.Size(m)
	} else {
		need, size = cost(response)
	}
	if !await(ctx, waitTime, func() bool { return c.send(size, need) }) {
		return nil, ErrFull
	}
	return response, nil
}

func serveStream(
	server any, client grpc.ServerStream, _ *grpc.StreamServerInfo, serve grpc.StreamHandler,
) error {
	c := Of(client.Context())
	if c == nil {
		return serve(server, client)
	}
	ctx, abort := context.WithCancelCause(client.Context())
	defer abort(nil)
	if !c.enter(abort) {
		return ErrFull
	}
	defer c.leave()
	return serve(server, &stream{ServerStream: client, ctx: ctx, call: c})
}

// stream accounts for the messages of a handler.
type stream struct {
	grpc.ServerStream
	ctx   context.Context
	call  *Call
	holds bool // The handler has got the request of call.received[0].
}

func (s *stream) Context() context.Context { return s.ctx }

// RecvMsg frees the previous request.
func (s *stream) RecvMsg(m any) error {
	c := s.call
	c.locked(func() bool {
		if s.holds && len(c.received) > 0 {
			c.take(-c.received[0])
			c.received = c.received[1:]
		}
		return true
	})
	err := s.ServerStream.RecvMsg(m)
	if s.holds = true; c.locked(func() bool { return c.refused }) {
		return ErrFull
	}
	return err
}

// SendMsg waits long for room, because the end of a stream costs its client more than that of a unary call.
func (s *stream) SendMsg(m any) error {
	need, size := cost(m)
	if !await(s.ctx, longTime, func() bool { return s.call.send(size, need) }) {
		return cmp.Or(context.Cause(s.ctx), ErrFull)
	}
	return s.ServerStream.SendMsg(m)
}
