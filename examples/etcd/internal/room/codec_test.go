package room

import (
	"bytes"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

func TestResponsesHaveTheUsualEncodingAndShareLongValues(t *testing.T) {
	long := bytes.Repeat([]byte("v"), 100_000)
	header := &pb.ResponseHeader{ClusterId: 1 << 63, MemberId: 2, Revision: 3, RaftTerm: 1}
	large := &mvccpb.KeyValue{
		Key: long[:2000], CreateRevision: 1, ModRevision: 2, Version: 3, Value: long, Lease: -4,
	}
	kvs := []*mvccpb.KeyValue{{Key: []byte("a")}, large, {}, large}
	found := &pb.RangeResponse{Header: header, Kvs: kvs, More: true, Count: 9}
	txn := &pb.TxnResponse{Header: &pb.ResponseHeader{}, Succeeded: true, Responses: []*pb.ResponseOp{
		{Response: &pb.ResponseOp_ResponseRange{ResponseRange: found}},
		{},
		{Response: &pb.ResponseOp_ResponsePut{ResponsePut: &pb.PutResponse{Header: header, PrevKv: large}}},
		{Response: &pb.ResponseOp_ResponseDeleteRange{
			ResponseDeleteRange: &pb.DeleteRangeResponse{Deleted: 4, PrevKvs: kvs},
		}},
	}}
	for _, m := range []proto.Message{
		&pb.RangeResponse{Kvs: slices.Repeat([]*mvccpb.KeyValue{{Value: long[:1000]}}, 3)},
		&pb.PutResponse{}, found, txn, &pb.RangeStreamResponse{RangeResponse: found},
		&pb.TxnResponse{Responses: []*pb.ResponseOp{
			{Response: &pb.ResponseOp_ResponseTxn{ResponseTxn: txn}},
		}},
		&pb.WatchResponse{Header: header, WatchId: -1, CancelReason: "why", Events: []*mvccpb.Event{
			{Type: mvccpb.Event_DELETE, Kv: kvs[0], PrevKv: large},
		}},
		&pb.LeaseTimeToLiveResponse{ID: 1, TTL: -1, Keys: [][]byte{long, {}, []byte("k")}},
	} {
		expected, err := proto.Marshal(m)
		require.NoError(t, err)
		got, err := codec{}.Marshal(m)
		require.NoError(t, err)
		require.True(t, bytes.Equal(expected, got.Materialize()), "%T", m)
		memory, size := cost(m)
		require.Equal(t, len(expected), size)
		require.Less(t, memory, 5000)
	}
}
