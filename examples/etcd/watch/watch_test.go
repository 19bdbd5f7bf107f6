package watch

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"paxon/examples/etcd/store"
	"paxon/machine"
)

// replica is a store under a lock, as in package machine.
type replica struct {
	t   *testing.T
	mu  sync.RWMutex
	hub *Hub
	*store.Store
}

func run(t *testing.T, test func(r *replica)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		hub := NewHub()
		t.Cleanup(func() {
			synctest.Wait()
			require.Empty(t, hub.current.byStem, "a stream has left watchers")
			require.Empty(t, hub.current.lengths)
		})
		test(&replica{t: t, hub: hub, Store: store.New(hub)})
	})
}

func (r *replica) do(request store.Request) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.Apply(machine.Command{Bytes: store.Encode(request)})
}

func (r *replica) put(key string, size int) {
	r.do(&pb.PutRequest{Key: []byte(key), Value: make([]byte, size)})
}

// skip lets an image bring the requests, as when the replica was away.
func (r *replica) skip(requests ...store.Request) {
	r.mu.Lock()
	defer r.mu.Unlock()
	copyInto := func(to, from *store.Store) {
		var b bytes.Buffer
		image, err := from.Snapshot()
		require.NoError(r.t, err)
		require.NoError(r.t, image(&b))
		require.NoError(r.t, to.Restore(&b))
	}
	peer := store.New(nil)
	copyInto(peer, r.Store)
	for _, request := range requests {
		peer.Apply(machine.Command{Bytes: store.Encode(request)})
	}
	copyInto(r.Store, peer)
}

// client is a stream without buffers for responses.
type client struct {
	ctx       context.Context
	requests  chan *pb.WatchRequest
	responses chan *pb.WatchResponse
}

func (r *replica) connect(watches ...*pb.WatchCreateRequest) client {
	c := client{r.t.Context(), make(chan *pb.WatchRequest, 1000), make(chan *pb.WatchResponse)}
	view := func(_ context.Context, see func(*store.Store)) error {
		r.mu.RLock()
		defer r.mu.RUnlock()
		see(r.Store)
		return nil
	}
	go r.hub.Serve(c.ctx, c, view, time.Minute) //nolint:errcheck // It ends with the test.
	for _, w := range watches {
		c.create(w)
		require.True(r.t, (<-c.responses).Created)
	}
	return c
}

func (c client) Recv() (*pb.WatchRequest, error) {
	select {
	case r, open := <-c.requests:
		if !open {
			return nil, io.EOF
		}
		return r, nil
	case <-c.ctx.Done():
		return nil, c.ctx.Err()
	}
}

func (c client) Send(r *pb.WatchResponse) error {
	select {
	case c.responses <- r:
		return nil
	case <-c.ctx.Done():
		return c.ctx.Err()
	}
}

func (c client) create(r *pb.WatchCreateRequest) {
	c.requests <- &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: r}}
}

func (c client) askProgress() {
	c.requests <- &pb.WatchRequest{RequestUnion: &pb.WatchRequest_ProgressRequest{}}
}

// take returns at most so many responses, and all for -1.
func (c client) take(most int) (all []*pb.WatchResponse) {
	for len(all) != most {
		synctest.Wait()
		select {
		case r := <-c.responses:
			all = append(all, r)
		default:
			return all
		}
	}
	return all
}

func revisions(responses []*pb.WatchResponse) (all []int64) {
	for _, r := range responses {
		for _, e := range r.Events {
			all = append(all, e.Kv.ModRevision)
		}
	}
	return all
}

func prefix(p string) *pb.WatchCreateRequest {
	return &pb.WatchCreateRequest{Key: []byte(p), RangeEnd: []byte(p + "\xff")}
}

// EW1 to EW3, with random spans, writes, images, and a client that reads when it likes.
func TestWatchersGetTheLog(t *testing.T) {
	for seed := range uint64(12) {
		run(t, func(r *replica) {
			t := r.t
			random := rand.New(rand.NewPCG(seed, 0))
			key := func() []byte { return []byte("abab"[random.IntN(2):][:1+random.IntN(3)]) }
			write := func() store.Request {
				if random.IntN(5) == 0 {
					return &pb.DeleteRangeRequest{Key: key(), RangeEnd: []byte{0}}
				}
				size := random.IntN(2) * random.IntN(queueBytes/16)
				return &pb.PutRequest{Key: key(), Value: make([]byte, size)}
			}
			c := r.connect()
			var watches []*pb.WatchCreateRequest
			var got []*pb.WatchResponse
			for range 200 {
				switch n := random.IntN(100); {
				case n < 8:
					end := [][]byte{nil, {0}, append(key(), 'z')}[random.IntN(3)]
					w := &pb.WatchCreateRequest{Key: key(), RangeEnd: end, PrevKv: true}
					w.StartRevision = 1 + random.Int64N(r.Revision()+3)
					if (store.Span{Key: w.Key, End: end}).Has(w.Key) {
						watches = append(watches, w)
						c.create(w)
					}
				case n < 10:
					r.skip(write(), write())
				case n < 15:
					c.askProgress()
				case n < 22:
					got = append(got, c.take(random.IntN(30))...)
				default:
					r.do(write())
				}
				synctest.Wait()
			}
			got = append(got, c.take(-1)...)
			for id, w := range watches {
				checkWatcher(t, int64(id), w, r.Changes(w.StartRevision), got)
			}
		})
	}
}

func checkWatcher(
	t *testing.T, id int64, w *pb.WatchCreateRequest, log []store.Change, got []*pb.WatchResponse,
) {
	t.Helper()
	span := store.Span{Key: w.Key, End: w.RangeEnd}
	want := slices.DeleteFunc(slices.Clone(log), func(c store.Change) bool { return !span.Has(c.After.Key) })
	created := false
	for _, r := range got {
		if created = created || r.WatchId == id && r.Created; r.WatchId == noWatcher && created {
			require.GreaterOrEqual(t, r.Header.Revision, w.StartRevision)
			require.True(t, len(want) == 0 || want[0].After.ModRevision > r.Header.Revision, "EW3")
		}
		if r.WatchId != id || r.Created {
			continue
		}
		require.True(t, created)
		for _, e := range r.Events {
			require.NotEmpty(t, want, "EW1")
			require.True(t, proto.Equal(want[0].After, e.Kv) && proto.Equal(want[0].Before, e.PrevKv), "EW1")
			want = want[1:]
		}
		last := r.Events[len(r.Events)-1].Kv.ModRevision
		require.True(t, len(want) == 0 || want[0].After.ModRevision > last, "EW2")
	}
	require.Empty(t, want, "EW1")
}

// EW4 and EW5.
func TestASlowStreamHoldsUpNothing(t *testing.T) {
	run(t, func(r *replica) {
		t := r.t
		quick, slow := r.connect(prefix("a")), r.connect(prefix("a"))
		stuck := r.connect(prefix("a"), prefix("idle"))
		var all []int64
		for range 50 {
			r.put("a", queueBytes/4)
			all = append(all, r.Revision())
			require.Equal(t, all[len(all)-1:], revisions(quick.take(-1)))
		}
		require.Equal(t, all, revisions(slow.take(-1)))

		r.do(&pb.CompactionRequest{Revision: r.Revision()})
		got := stuck.take(-1)
		require.Equal(t, all[:5], revisions(got), "one response is under way, and the queue is full")
		require.True(t, got[len(got)-1].Canceled)
		require.Equal(t, r.Revision(), got[len(got)-1].CompactRevision)
		r.put("idle", 1)
		require.Equal(t, []int64{r.Revision()}, revisions(stuck.take(-1)), "a current watcher stays")
	})
}

func TestALongLogIsReadInPieces(t *testing.T) {
	run(t, func(r *replica) {
		t := r.t
		for i := range 2*readChanges + 1 {
			r.put(fmt.Sprint(i%readChanges), 0)
		}
		c := r.connect(&pb.WatchCreateRequest{Key: []byte("0"), StartRevision: 1})
		c.askProgress()
		got := c.take(-1)
		require.Equal(t, []int64{2, readChanges + 2, 2*readChanges + 2}, revisions(got))
		require.Len(t, got, 4)
		require.EqualValues(t, noWatcher, got[3].WatchId, "the notification waits for the watcher")
	})
}

func TestAnImageWithoutTheMissedRevisionsCancels(t *testing.T) {
	run(t, func(r *replica) {
		t := r.t
		c, put := r.connect(prefix("a")), &pb.PutRequest{Key: []byte("a")}
		r.skip(put, put, &pb.CompactionRequest{Revision: 2})
		require.Equal(t, []int64{2, 3}, revisions(c.take(-1)))
		r.skip(put, put, &pb.CompactionRequest{Revision: 5})
		got := c.take(-1)
		require.Len(t, got, 1)
		require.EqualValues(t, 5, got[0].CompactRevision)
	})
}

// A replica may restore an image that is older than its state was, and apply the history again.
func TestProgressDoesNotGoBack(t *testing.T) {
	run(t, func(r *replica) {
		t := r.t
		var old bytes.Buffer
		image, err := r.Snapshot()
		require.NoError(t, err)
		require.NoError(t, image(&old))
		c := r.connect(prefix("a"))
		for range 3 { // The first is under way, the second fills the queue, and the third is behind.
			r.put("a", queueBytes)
			synctest.Wait()
		}
		r.mu.Lock()
		require.NoError(t, r.Restore(&old))
		r.mu.Unlock()
		require.Equal(t, []int64{2, 3}, revisions(c.take(-1)))
		c.askProgress()
		require.Empty(t, c.take(-1))
		for range 3 {
			r.put("a", 1)
		}
		require.Equal(t, []int64{4}, revisions(c.take(-1)))
		c.askProgress()
		require.EqualValues(t, 4, (<-c.responses).Header.Revision)
	})
}

func TestFragments(t *testing.T) {
	run(t, func(r *replica) {
		t := r.t
		for _, key := range []string{"a1", "a2", "a3", "a4", "a5"} {
			r.put(key, fragmentBytes*2/5)
		}
		whole, split := prefix("a"), prefix("a")
		whole.PrevKv, split.PrevKv, split.Fragment = true, true, true
		c := r.connect(whole, split)
		r.do(&pb.DeleteRangeRequest{Key: whole.Key, RangeEnd: whole.RangeEnd})
		shapes := map[int64][]string{}
		for _, response := range c.take(-1) {
			shape := fmt.Sprint(len(response.Events), response.Fragment)
			shapes[response.WatchId] = append(shapes[response.WatchId], shape)
		}
		require.Equal(t, map[int64][]string{0: {"5 false"}, 1: {"2 true", "2 true", "1 false"}}, shapes)
	})
}

func TestOnlyIdleWatchersGetPeriodicProgress(t *testing.T) {
	run(t, func(r *replica) {
		t := r.t
		busy, idle, future := prefix("a"), prefix("b"), prefix("c")
		busy.ProgressNotify, idle.ProgressNotify, future.ProgressNotify = true, true, true
		future.StartRevision = 3
		c := r.connect(busy, idle, future, prefix("d"))
		close(c.requests) // The stream goes on.
		r.put("a", 1)
		require.Len(t, c.take(-1), 1)
		got := <-c.responses
		want := &pb.WatchResponse{Header: &pb.ResponseHeader{Revision: 2}, WatchId: 1}
		require.True(t, proto.Equal(want, got))
		require.Empty(t, c.take(-1))
		ids := []int64{(<-c.responses).WatchId, (<-c.responses).WatchId}
		require.ElementsMatch(t, []int64{0, 1}, ids)
	})
}

func TestACancelledWatcherGetsNoMore(t *testing.T) {
	run(t, func(r *replica) {
		t := r.t
		c := r.connect(prefix("a"))
		cancel := &pb.WatchRequest_CancelRequest{CancelRequest: &pb.WatchCancelRequest{}}
		c.requests <- &pb.WatchRequest{RequestUnion: cancel}
		require.True(t, (<-c.responses).Canceled)
		r.put("a", 1)
		c.askProgress()
		require.Empty(t, c.take(-1))
	})
}

// The watchers are at the end of the backup, and at a revision that only the old cluster has had.
func TestAFloorCompactsTheRevisionsOfTheOldCluster(t *testing.T) {
	const floor = 1000
	run(t, func(r *replica) {
		t := r.t
		r.put("a", 1)
		r.put("a", 1)
		from := func(revision int64) client {
			w := prefix("a")
			w.StartRevision = revision
			return r.connect(w)
		}
		stale := []client{from(4), from(9)}
		synctest.Wait()
		r.mu.Lock()
		r.Apply(machine.Command{Bytes: store.Encode(store.Sweep{}), Floor: floor})
		r.mu.Unlock()
		require.Empty(t, r.Changes(floor))
		for _, c := range stale {
			got := c.take(-1)
			require.Len(t, got, 1)
			require.EqualValues(t, floor, got[0].CompactRevision)
		}
		r.skip(&pb.PutRequest{Key: []byte("a")})
		require.Equal(t, []int64{floor + 1}, revisions(from(floor).take(-1)))
	})
}
