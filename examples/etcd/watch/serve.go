package watch

import (
	"context"
	"errors"
	"io"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"paxon/examples/etcd/internal/room"
	"paxon/examples/etcd/store"
)

// fragmentBytes is the size from which a response is split, if its watcher allows that. It is etcd's default.
const fragmentBytes = 2 << 20

// Client is the other end of a stream. Recv must return once Serve has returned.
type Client interface {
	Recv() (*pb.WatchRequest, error)
	Send(response *pb.WatchResponse) error
}

// View calls see with the hub's store while no command is applied, or returns an error.
type View func(ctx context.Context, see func(*store.Store)) error

// Serve runs one stream, until ctx ends or a call fails. The interval is that of the periodic progress
// notifications. In package server, the watchers and their events take their memory from the call of ctx.
func (h *Hub) Serve(ctx context.Context, c Client, view View, interval time.Duration) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	st := &stream{hub: h, room: room.Of(ctx), watchers: map[int64]*watcher{}, wake: make(chan struct{}, 1)}
	defer st.close()
	requests := make(chan *pb.WatchRequest)
	go func() {
		if err := receive(ctx, c, requests); !errors.Is(err, io.EOF) { // The watchers outlast the requests.
			fail(err)
		}
	}()
	for ticks := time.Tick(interval); ; {
		var in input
		select {
		case <-st.wake:
		case <-st.retry:
		case in.request = <-requests:
		case <-ticks:
			in.tick = true
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		queue, taken, err := st.take(ctx, view, in)
		if err != nil {
			return err
		}
		for _, out := range queue {
			if err := out.send(c); err != nil {
				return err
			}
		}
		st.room.Queue(-taken)
	}
}

// take runs one turn. It returns the responses, and what they hold of the room.
func (st *stream) take(ctx context.Context, view View, in input) (queue []outgoing, taken int, err error) {
	st.hub.mu.Lock()
	reads := len(st.behind) > 0 || in.request.GetCreateRequest().GetStartRevision() > 0
	st.hub.mu.Unlock()
	if reads {
		select {
		case st.hub.reading <- struct{}{}:
			defer func() { <-st.hub.reading }()
		case <-ctx.Done():
			return nil, 0, context.Cause(ctx)
		}
	}
	err = view(ctx, func(s *store.Store) { queue, taken = st.turn(s, in) })
	return queue, taken, err
}

func receive(ctx context.Context, c Client, requests chan<- *pb.WatchRequest) error {
	for {
		request, err := c.Recv()
		if err != nil {
			return err
		}
		select {
		case requests <- request:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// send splits a response into fragments below fragmentBytes, as far as its watcher and its events allow.
func (o outgoing) send(c Client) error {
	whole := o.response
	for o.eventsOf != nil && o.eventsOf.request.Fragment {
		n := fitting(whole.Events)
		if n == len(whole.Events) {
			break
		}
		if err := c.Send(&pb.WatchResponse{
			Header: whole.Header, WatchId: whole.WatchId, Events: whole.Events[:n], Fragment: true,
		}); err != nil {
			return err
		}
		whole.Events = whole.Events[n:]
	}
	return c.Send(whole)
}

// fitting returns how many events the next fragment has, which is at least one.
func fitting(events []*mvccpb.Event) int {
	const head, framing = 64, 8 // They bound the other bytes of a response, and those around an event.
	size := head
	for i, e := range events {
		if size += proto.Size(e) + framing; size >= fragmentBytes {
			return max(i, 1)
		}
	}
	return len(events)
}
