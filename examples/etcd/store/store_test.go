package store

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"paxon/machine"
	"paxon/machine/machinetest"
)

// ES1 is tested against etcd's server, in bench/etcd/beside.

var epoch = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)

// do applies a request so long after the epoch.
func do(s *Store, after time.Duration, r Request) error {
	return DecodeResult(s.Apply(machine.Command{Bytes: Encode(r), Time: epoch.Add(after)}), &emptypb.Empty{})
}

func everything(revision int64) *pb.RangeRequest {
	return &pb.RangeRequest{Key: []byte{0}, RangeEnd: []byte{0}, Revision: revision}
}

func putOp(r *pb.PutRequest) *pb.RequestOp {
	return &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: r}}
}

func imageOf(t testing.TB, s *Store) []byte {
	t.Helper()
	image, err := s.Snapshot()
	require.NoError(t, err)
	var b bytes.Buffer
	require.NoError(t, image(&b))
	return b.Bytes()
}

// draw returns a request of any kind. The results of its transactions show the state.
func draw(r *rand.Rand, s *Store) Request {
	key, id := []byte{"abc\xff"[r.IntN(4)]}, 1+r.Int64N(3)
	put := &pb.PutRequest{Key: key, Value: fmt.Append(nil, r.IntN(99)), Lease: id * r.Int64N(2), PrevKv: true}
	past := s.Revision() - r.Int64N(6)
	switch r.IntN(12) {
	case 0:
		return &pb.DeleteRangeRequest{Key: key, RangeEnd: []byte("c")}
	case 1:
		return &pb.CompactionRequest{Revision: past}
	case 2, 3:
		return &pb.LeaseGrantRequest{ID: id, TTL: r.Int64N(5)}
	case 4:
		return &pb.LeaseKeepAliveRequest{ID: id}
	case 5:
		revoke := &pb.LeaseRevokeRequest{ID: id}
		member := &pb.Member{ID: uint64(id), ClientURLs: []string{string(put.Value)}}
		return []Request{revoke, Expire{revoke}, Sweep{}, member}[r.IntN(4)]
	case 6, 7, 8:
		read := &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: everything(past)}}
		wipe := &pb.DeleteRangeRequest{Key: []byte("b"), RangeEnd: []byte{0}}
		ops := []*pb.RequestOp{
			read, putOp(put), {Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: wipe}},
		}
		r.Shuffle(len(ops), func(i, j int) { ops[i], ops[j] = ops[j], ops[i] })
		return &pb.TxnRequest{Success: ops[:1+r.IntN(3)]}
	}
	return put
}

func commands(seed uint64, n int) (all [][]byte) {
	r, s := rand.New(rand.NewPCG(seed, 0)), New(nil)
	for range n {
		all = append(all, Encode(draw(r, s)))
		s.Apply(machine.Command{Bytes: all[len(all)-1]})
	}
	return all
}

func TestMachine(t *testing.T) {
	require.NoError(t, machinetest.CheckMachine(func() machine.Machine { return New(nil) }, commands(1, 150)))
}

func TestES2AFailedTransactionWritesNothing(t *testing.T) {
	s := New(nil)
	before := imageOf(t, s)
	r := &pb.TxnRequest{Success: []*pb.RequestOp{
		putOp(&pb.PutRequest{Key: []byte("a")}), putOp(&pb.PutRequest{Key: []byte("b"), Lease: 7}),
	}}
	require.ErrorIs(t, do(s, 0, r), rpctypes.ErrGRPCLeaseNotFound)
	require.Equal(t, before, imageOf(t, s))
	_, err := s.ReadTxn(r)
	require.ErrorContains(t, err, "a transaction with writes")

	require.NoError(t, do(s, 0, &pb.LeaseGrantRequest{ID: 7}))
	require.NoError(t, do(s, 0, r))
	require.EqualValues(t, 2, s.Revision())
	require.Len(t, s.Changes(2), 2)
}

func FuzzES3Apply(f *testing.F) {
	history := commands(2, 40)
	for _, c := range append(history, nil, []byte("?"), []byte("t\xff")) {
		f.Add(c)
	}
	f.Fuzz(func(t *testing.T, command []byte) {
		s := New(nil)
		for _, c := range append(history[:30:30], command) {
			require.NotEmpty(t, s.Apply(machine.Command{Bytes: c}))
		}
		restored := New(nil)
		require.NoError(t, restored.Restore(bytes.NewReader(imageOf(t, s))))
		require.Equal(t, imageOf(t, s), imageOf(t, restored))
	})
}

// A store that is restored after each command is the same as one that never is, also for its watchers.
func TestES4AnImageHasTheWholeState(t *testing.T) {
	steady, restored, r := New(nil), New(nil), rand.New(rand.NewPCG(3, 0))
	for i := range 600 {
		c := Encode(draw(r, steady))
		command := machine.Command{Bytes: c, Time: epoch.Add(time.Duration(i) * time.Second / 4)}
		require.Equal(t, steady.Apply(command), restored.Apply(command))
		require.NoError(t, restored.Restore(bytes.NewReader(imageOf(t, restored))))
		require.Equal(t, imageOf(t, steady), imageOf(t, restored))
		require.Equal(t, steady.Size(), restored.Size())
		want, got := steady.Changes(steady.Compacted()), restored.Changes(steady.Compacted())
		require.Len(t, got, len(want))
		for j, c := range want {
			require.True(t, proto.Equal(c.After, got[j].After) && proto.Equal(c.Before, got[j].Before))
		}
	}
	require.Greater(t, steady.Compacted(), int64(100))
}

func TestCommandsAndImagesHaveFormat1(t *testing.T) {
	s := New(nil)
	for _, command := range []string{
		"g\x08\x05\x10\x07", "p\x0a\x01a\x12\x01x\x18\x07", "t\x12\x05\x12\x03\x0a\x01b", "d\x0a\x01b",
		"c\x08\x04", "k\x08\x07", "g\x10\x08", "r\x08\x08", "m\x08\x01\x22\x01u", "s",
	} {
		r, err := Decode([]byte(command))
		require.NoError(t, err)
		require.Equal(t, command, string(Encode(r)))
		require.NoError(t, do(s, 0, r))
	}
	require.Equal(t, "e\x08\x07", string(Encode(Expire{&pb.LeaseRevokeRequest{ID: 7}})))
	headAndLease := []int64{1, 4, 4, 1, 1, 7, 5, epoch.UnixMilli() + 5000}
	image, err := binary.Append(nil, binary.LittleEndian, headAndLease)
	require.NoError(t, err)
	const member, a = "\x05\x08\x01\x22\x01u", "\x0e\x0a\x01a\x10\x02\x18\x02\x20\x01\x2a\x01x\x30\x07"
	const tombstone = "\x05\x0a\x01b\x18\x04"
	require.Equal(t, string(image)+member+a+tombstone, string(imageOf(t, s)))
}

func TestAnotherFormatIsRefused(t *testing.T) {
	image := imageOf(t, New(nil))
	image[0]++
	require.ErrorContains(t, New(nil).Restore(bytes.NewReader(image)), "format 2: expected 1")
}

func TestES5CompactionFreesMemoryInSteps(t *testing.T) {
	s := New(nil)
	for i := range 2 * sweepChanges {
		require.NoError(t, do(s, 0, &pb.PutRequest{Key: fmt.Append(nil, i)}))
	}
	require.NoError(t, do(s, 0, &pb.DeleteRangeRequest{Key: []byte{0}, RangeEnd: []byte{0}}))
	require.NoError(t, do(s, 0, &pb.PutRequest{Key: []byte("last")}))
	early, err := s.Snapshot()
	require.NoError(t, err)
	before := imageOf(t, s)

	require.NoError(t, do(s, 0, &pb.CompactionRequest{Revision: s.Revision()}))
	compacted, sweeps := imageOf(t, s), 0
	for ; !s.Swept(); sweeps++ {
		require.NoError(t, do(s, 0, Sweep{}))
		require.Equal(t, compacted, imageOf(t, s))
	}
	require.Equal(t, 4, sweeps)
	require.Equal(t, 1, s.keys.Len())
	require.Len(t, s.log, 1)
	require.Equal(t, weight(s.log[0].After), s.Size())

	var late bytes.Buffer
	require.NoError(t, early(&late))
	require.Equal(t, before, late.Bytes(), "the sweep has changed an image")
}

func TestES5ACompactionAtADeletionFreesTheValue(t *testing.T) {
	s := New(nil)
	require.NoError(t, do(s, 0, &pb.PutRequest{Key: []byte("a"), Value: make([]byte, 1<<20)}))
	require.NoError(t, do(s, 0, &pb.DeleteRangeRequest{Key: []byte("a")}))
	require.NoError(t, do(s, 0, &pb.CompactionRequest{Revision: 3}))
	require.Less(t, s.Size(), int64(1000))
	require.Less(t, len(imageOf(t, s)), 1000)
	require.Equal(t, []Change{{After: s.log[0].After}}, s.Changes(3))
}

func TestES6ALeaseDoesNotExpireEarly(t *testing.T) {
	s, expire := New(nil), Expire{&pb.LeaseRevokeRequest{ID: 1}}
	left := func(after time.Duration) int64 {
		return s.TimeToLive(&pb.LeaseTimeToLiveRequest{ID: 1}, epoch.Add(after)).TTL
	}
	require.NoError(t, do(s, 0, &pb.LeaseGrantRequest{ID: 1, TTL: 10}))
	require.NoError(t, do(s, 0, &pb.LeaseGrantRequest{ID: 2, TTL: maxTTL}))
	require.NoError(t, do(s, 0, &pb.PutRequest{Key: []byte("a"), Lease: 1}))
	require.EqualValues(t, 6, left(3500*time.Millisecond))
	require.Empty(t, s.Overdue(epoch.Add(10*time.Second), 5))
	require.Equal(t, []int64{1}, s.Overdue(epoch.Add(11*time.Second), 5))
	require.Zero(t, left(time.Hour))

	require.NoError(t, do(s, 11*time.Second, &pb.LeaseKeepAliveRequest{ID: 1}), "it overtakes the expiry")
	require.ErrorContains(t, do(s, 21*time.Second, expire), "not overdue")
	require.NoError(t, do(s, 22*time.Second, expire))
	require.EqualValues(t, -1, left(0))
	require.True(t, s.Changes(3)[0].Deletes())
	require.ErrorIs(t, do(s, 22*time.Second, expire), rpctypes.ErrGRPCLeaseNotFound)
}
