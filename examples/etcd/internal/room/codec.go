package room

import (
	"fmt"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"

	"paxon/examples/etcd/internal/pieces"
)

const (
	// operationBytes estimates the memory of a transaction's operation with its response, without keys.
	operationBytes = 768
	// pieceBytes estimates the memory of a piece of a response, beside its bytes.
	pieceBytes = 128
)

// codec is gRPC's codec for protocol buffers, except that responses share their long values with the store.
// So 5,000 readers of one value need no 5,000 copies.
type codec struct{ room *Room }

func (codec) Name() string { return "proto" }

func (codec) Marshal(v any) (mem.BufferSlice, error) {
	m, ok := v.(proto.Message)
	if !ok {
		return nil, fmt.Errorf("a %T: expected a protocol buffer", v)
	}
	if size, whole := copiedWhole(m); whole {
		return mem.BufferSlice{mem.SliceBuffer(pieces.Append(make([]byte, 0, size), m))}, nil
	}
	copied, _, _ := count(m)
	var all mem.BufferSlice
	b := make([]byte, 0, copied)
	pieces.Split(m, pieces.Sink{
		Bytes:   func(short []byte) { b = append(b, short...) },
		Message: func(m proto.Message, _ int) { b = pieces.Append(b, m) },
		Value: func(value []byte) {
			all, b = append(all, mem.SliceBuffer(slices.Clip(b)), mem.SliceBuffer(value)), b[len(b):]
		},
	})
	if len(b) > 0 {
		all = append(all, mem.SliceBuffer(b))
	}
	return all, nil
}

// Unmarshal decodes few long transactions at a time. They may grow 60 times, before they take their room.
func (c codec) Unmarshal(data mem.BufferSlice, v any) error {
	m, ok := v.(proto.Message)
	if !ok {
		return fmt.Errorf("a %T: expected a protocol buffer", v)
	}
	if _, txn := v.(*pb.TxnRequest); txn && data.Len() > pieces.Short {
		size := int64(data.Len())
		if !c.room.undecoded.take(size, min(size, c.room.undecoded.limit/2)) {
			return ErrFull
		}
		defer c.room.undecoded.used.Add(-size)
		c.room.decoding <- struct{}{}
		defer func() { <-c.room.decoding }()
	}
	whole := data.MaterializeToBuffer(mem.NopBufferPool{})
	defer whole.Free()
	return proto.Unmarshal(whole.ReadOnlyData(), m)
}

// copiedWhole returns the size of a response, and whether it is short, or a list without a long value. Pieces
// would double the time of such a list.
func copiedWhole(m proto.Message) (size int, whole bool) {
	size = proto.Size(m)
	list, isList := m.(*pb.RangeResponse)
	long := func(kv *mvccpb.KeyValue) bool { return len(kv.Value) > pieces.Short/2 }
	return size, size <= pieces.Short || isList && !slices.ContainsFunc(list.Kvs, long)
}

// count returns how many bytes of a response are copied and shared, and how many pieces it has.
func count(m proto.Message) (copied, shared, n int) {
	pieces.Split(m, pieces.Sink{
		Bytes:   func(b []byte) { copied += len(b) },
		Message: func(_ proto.Message, size int) { copied, n = copied+size, n+1 },
		Value:   func(b []byte) { shared, n = shared+len(b), n+1 },
	})
	return copied, shared, n
}

// cost returns the memory of a response that waits for its client, and the length of its encoding.
func cost(response any) (memory, size int) {
	m, _ := response.(proto.Message)
	if size, whole := copiedWhole(m); whole {
		list, _ := m.(*pb.RangeResponse)
		return messageBytes + size + len(list.GetKvs())*pieceBytes, size
	}
	copied, shared, n := count(m)
	return messageBytes + copied + n*pieceBytes, copied + shared
}

// operations counts the comparisons and operations of a transaction. Other requests have none.
func operations(request any) int {
	r, _ := request.(*pb.TxnRequest)
	n := len(r.GetCompare())
	for _, branch := range [...][]*pb.RequestOp{r.GetSuccess(), r.GetFailure()} {
		for _, op := range branch {
			n += 1 + operations(op.GetRequestTxn())
		}
	}
	return n
}
