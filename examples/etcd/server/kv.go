package server

import (
	"cmp"
	"context"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"paxon/examples/etcd/store"
)

// kvService is etcd's service KV.
type kvService struct {
	pb.UnimplementedKVServer
	*Server
}

func (s kvService) Range(ctx context.Context, r *pb.RangeRequest) (*pb.RangeResponse, error) {
	if err := checkRange(r); err != nil {
		return nil, err
	}
	answer := func(state *store.Store) (*pb.RangeResponse, error) { return state.Range(r) }
	if len(r.RangeEnd) == 0 {
		return read(ctx, s.Server, r.Serializable, answer)
	}
	return readMany(ctx, s.Server, r.Serializable, answer)
}

// RangeStream sends the response of Range in parts. The last part has the header and the count.
func (s kvService) RangeStream(r *pb.RangeRequest, client pb.KV_RangeStreamServer) error {
	if checkRange(r) == nil && !store.Plain(r) {
		return status.Error(codes.Unimplemented, "RangeStream with a sort order or a filter: use Range")
	}
	rest, err := s.Range(client.Context(), r)
	if err != nil {
		return err
	}
	for n, size := 0, 0; n < len(rest.Kvs); n++ {
		if size >= requestBytes {
			part := &pb.RangeResponse{Kvs: rest.Kvs[:n]}
			if err := client.Send(&pb.RangeStreamResponse{RangeResponse: part}); err != nil {
				return err
			}
			rest.Kvs, n, size = rest.Kvs[n:], 0, 0
		}
		size += proto.Size(rest.Kvs[n])
	}
	return client.Send(&pb.RangeStreamResponse{RangeResponse: rest})
}

func (s kvService) Put(ctx context.Context, r *pb.PutRequest) (*pb.PutResponse, error) {
	if err := cmp.Or(checkPut(r), s.admitGrowth()); err != nil {
		return nil, err
	}
	return write(ctx, s.Server, r, &pb.PutResponse{})
}

func (s kvService) DeleteRange(
	ctx context.Context, r *pb.DeleteRangeRequest,
) (*pb.DeleteRangeResponse, error) {
	if err := checkKey(r.Key); err != nil {
		return nil, err
	}
	return write(ctx, s.Server, r, &pb.DeleteRangeResponse{})
}

func (s kvService) Txn(ctx context.Context, r *pb.TxnRequest) (*pb.TxnResponse, error) {
	puts, err := checkTxn(r)
	if err == nil && puts {
		err = s.admitGrowth()
	}
	if err != nil {
		return nil, err
	}
	if readOnly, serializable := store.ReadOnly(r); readOnly {
		// A transaction without operations is not serializable here: its comparisons are a read.
		serializable = serializable && len(r.Success)+len(r.Failure) > 0
		return readMany(ctx, s.Server, serializable, func(state *store.Store) (*pb.TxnResponse, error) {
			return state.ReadTxn(r)
		})
	}
	return write(ctx, s.Server, r, &pb.TxnResponse{})
}

// Compact with Physical also waits until this process has freed the memory.
func (s kvService) Compact(ctx context.Context, r *pb.CompactionRequest) (*pb.CompactionResponse, error) {
	compacted, err := write(ctx, s.Server, r, &pb.CompactionResponse{})
	if err == nil && r.Physical {
		if err := s.sweep(ctx); err != nil {
			return nil, s.translate(ctx, err)
		}
	}
	return compacted, err
}
