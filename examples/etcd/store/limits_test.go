package store

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"paxon/machine"
)

func filled(t *testing.T, keys, size int) *Store {
	t.Helper()
	s := New(nil)
	for i := range keys {
		put := &pb.PutRequest{Key: fmt.Appendf(nil, "k%04d", i), Value: make([]byte, size)}
		require.NoError(t, do(s, 0, put))
	}
	return s
}

func limited(s *Store, command []byte) error {
	return DecodeResult(s.Apply(machine.Command{Bytes: command, Version: Version}), &emptypb.Empty{})
}

func rangeOp(r *pb.RangeRequest) *pb.RequestOp {
	return &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: r}}
}

func txnOp(r *pb.TxnRequest) *pb.RequestOp {
	return &pb.RequestOp{Request: &pb.RequestOp_RequestTxn{RequestTxn: r}}
}

// repeated returns a transaction with a put, and then so many copies of an operation.
func repeated(op *pb.RequestOp, n int) *pb.TxnRequest {
	first := []*pb.RequestOp{putOp(&pb.PutRequest{Key: []byte("x"), Value: make([]byte, 100_000)})}
	return &pb.TxnRequest{Success: append(first, slices.Repeat([]*pb.RequestOp{op}, n)...)}
}

func TestES7ALargeResponseIsRefusedBeforeAnyWrite(t *testing.T) {
	s, all := filled(t, 40, 1<<20), everything(0)
	wipe := &pb.DeleteRangeRequest{Key: all.Key, RangeEnd: all.RangeEnd, PrevKv: true}
	previous, copies := &pb.TxnRequest{}, &pb.TxnRequest{}
	for _, c := range s.Changes(0) {
		previous.Success = append(previous.Success, putOp(&pb.PutRequest{Key: c.After.Key, PrevKv: true}))
		copies.Success = append(copies.Success, putOp(&pb.PutRequest{Key: c.After.Key, IgnoreValue: true}))
	}
	for name, r := range map[string]Request{
		"ranges":          repeated(rangeOp(all), 127),
		"a past revision": repeated(rangeOp(everything(20)), 2),
		"limits":          repeated(rangeOp(&pb.RangeRequest{Key: all.Key, RangeEnd: all.Key, Limit: 1}), 40),
		"nested":          repeated(txnOp(repeated(rangeOp(&pb.RangeRequest{Key: []byte("k0001")}), 8)), 8),
		"its own put":     repeated(rangeOp(&pb.RangeRequest{Key: []byte("x")}), 400),
		"the failure": &pb.TxnRequest{
			Compare: []*pb.Compare{{Key: []byte("k0001")}}, Failure: repeated(rangeOp(all), 1).Success,
		},
		"a deletion": wipe, "previous values": previous, "copied values": copies,
	} {
		err := limited(s, Encode(r))
		require.Equal(t, codes.ResourceExhausted, status.Code(err), name)
		require.ErrorContains(t, err, "expected at most 33554432: nothing has changed", name)
		require.EqualValues(t, 41, s.Revision(), name)
	}
	_, err := s.ReadTxn(&pb.TxnRequest{Success: []*pb.RequestOp{rangeOp(all), rangeOp(all)}})
	require.Equal(t, codes.ResourceExhausted, status.Code(err))
	_, err = s.ReadTxn(&pb.TxnRequest{Success: []*pb.RequestOp{rangeOp(all)}})
	require.NoError(t, err, "a read may return the whole store")
	all.KeysOnly, wipe.PrevKv = true, false
	require.NoError(t, limited(s, Encode(repeated(rangeOp(all), 127))))
	require.NoError(t, limited(s, Encode(wipe)))
}

func TestES7LongWorkIsRefused(t *testing.T) {
	s := filled(t, 2000, 1)
	count := &pb.RangeRequest{Key: []byte("k"), RangeEnd: []byte("l"), CountOnly: true}
	wipe := &pb.DeleteRangeRequest{Key: count.Key, RangeEnd: count.RangeEnd}
	compare := &pb.Compare{Key: count.Key, RangeEnd: count.RangeEnd, Result: pb.Compare_GREATER}
	for _, op := range []*pb.RequestOp{
		rangeOp(count), txnOp(&pb.TxnRequest{Compare: []*pb.Compare{compare}}),
		{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: wipe}},
	} {
		before := s.Revision()
		require.ErrorContains(t, limited(s, Encode(repeated(op, 10_000))), "visit more than 1048576 keys")
		require.Equal(t, before, s.Revision())
		require.NoError(t, limited(s, Encode(repeated(op, 100))))
	}
}

// A replica that has restored an image has no compacted keys left to sweep.
func TestES7TheWorkDoesNotDependOnTheSweep(t *testing.T) {
	s, restored := filled(t, 2*sweepChanges, 1), New(nil)
	require.NoError(t, do(s, 0, &pb.DeleteRangeRequest{Key: []byte("k"), RangeEnd: []byte("k8")}))
	require.NoError(t, do(s, 0, &pb.PutRequest{Key: []byte("later")}))
	require.NoError(t, do(s, 0, &pb.CompactionRequest{Revision: s.Revision()}))
	require.NoError(t, restored.Restore(bytes.NewReader(imageOf(t, s))))
	require.Greater(t, s.keys.Len(), restored.keys.Len())
	here, there := meter{Store: s}, meter{Store: restored}
	here.read(everything(0))
	there.read(everything(0))
	require.Equal(t, [2]int64{here.steps, here.bytes}, [2]int64{there.steps, there.bytes})
}

func TestES7ACommandStaysWithinItsRoom(t *testing.T) {
	s := filled(t, 1, 10_000)
	put := &pb.PutRequest{Key: []byte("k0000"), PrevKv: true}
	var lack *RoomError
	require.ErrorAs(t, limited(s, Within(Encode(put), 10_204)), &lack)
	require.Equal(t, 10_205, lack.Bytes)
	require.EqualValues(t, 2, s.Revision())
	require.NoError(t, limited(s, Within(Encode(put), 10_205)))
	result := s.Apply(machine.Command{Bytes: Within(Encode(put), 0), Version: 1})
	require.NoError(t, DecodeResult(result, &pb.PutResponse{}), "version 1 knows no room")
}

func TestTheMeterNeverUnderestimates(t *testing.T) {
	r, s := rand.New(rand.NewPCG(1, 0)), New(nil)
	for range 5000 {
		request := draw(r, s)
		need, err := s.measure(request, resultBytes)
		require.NoError(t, err)
		response, _ := s.execute(request, epoch)
		txn, _ := response.(*pb.TxnResponse)
		for _, op := range txn.GetResponses() {
			found := slices.Clone(op.GetResponseRange().GetKvs())
			for _, v := range append(found, op.GetResponsePut().GetPrevKv()) {
				if v != nil {
					need -= weight(v)
				}
			}
		}
		require.GreaterOrEqual(t, need, int64(0), "%v", request)
	}
}

func TestES8Version1KeepsItsEffectsAndWhatReplicasCompare(t *testing.T) {
	s, earlier := filled(t, 10, 60_000), filled(t, 10, 60_000)
	request := repeated(txnOp(repeated(rangeOp(everything(0)), 7)), 8)
	response, err := earlier.execute(request, epoch)
	require.NoError(t, err)
	require.Greater(t, proto.Size(response), resultBytes)
	require.ErrorContains(t, do(s, 0, request), "the request has had its effect")
	var compared bytes.Buffer
	s.Unabridged()(&compared)
	require.True(t, bytes.Equal(encodeResult(response, nil), compared.Bytes()))
	require.True(t, bytes.Equal(imageOf(t, earlier), imageOf(t, s)))
	require.NoError(t, do(s, 0, Sweep{}))
	require.Nil(t, s.Unabridged())
}

func TestES8Version1SkipsRangesBeyondItsMemory(t *testing.T) {
	s, keys := filled(t, 2000, 1), everything(0)
	keys.KeysOnly = true
	request := repeated(rangeOp(keys), 100_000)
	request.Success = append(request.Success, putOp(&pb.PutRequest{Key: []byte("last")}))
	require.ErrorContains(t, do(s, 0, request), "the request has had its effect")
	require.NotNil(t, s.keys.history([]byte("last")).at(s.Revision()))
}
