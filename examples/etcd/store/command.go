package store

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
)

// Request is what a command asks for: an Expire, a Sweep, or a pointer to one of etcd's PutRequest,
// DeleteRangeRequest, TxnRequest, CompactionRequest, LeaseGrantRequest, LeaseKeepAliveRequest,
// LeaseRevokeRequest and Member. The last announces the ClientURLs of a process.
type Request = proto.Message

// Expire revokes a lease if it is overdue at the agreed time of the command.
type Expire struct{ *pb.LeaseRevokeRequest }

// Sweep frees more memory of compacted revisions. No client sees an effect. Its zero value is ready for use.
type Sweep struct{ *emptypb.Empty }

// A command is one of these bytes, and its request as a protocol buffer. Histories store them.
const (
	kindPut     = 'p'
	kindDelete  = 'd'
	kindTxn     = 't'
	kindCompact = 'c'
	kindGrant   = 'g'
	kindRenew   = 'k'
	kindRevoke  = 'r'
	kindExpire  = 'e'
	kindSweep   = 's'
	kindMember  = 'm'
)

// Encode returns the command of a request. It panics for a message that is no Request.
func Encode(r Request) []byte {
	switch r.(type) {
	case *pb.PutRequest:
		return marshal(kindPut, r)
	case *pb.DeleteRangeRequest:
		return marshal(kindDelete, r)
	case *pb.TxnRequest:
		return marshal(kindTxn, r)
	case *pb.CompactionRequest:
		return marshal(kindCompact, r)
	case *pb.LeaseGrantRequest:
		return marshal(kindGrant, r)
	case *pb.LeaseKeepAliveRequest:
		return marshal(kindRenew, r)
	case *pb.LeaseRevokeRequest:
		return marshal(kindRevoke, r)
	case *pb.Member:
		return marshal(kindMember, r)
	case Expire:
		return marshal(kindExpire, r)
	case Sweep:
		return []byte{kindSweep}
	}
	panic(fmt.Sprintf("store: a %T: expected a Request", r))
}

// Decode returns the request of a command. The request shares no memory with the command.
func Decode(command []byte) (Request, error) {
	if len(command) > 0 {
		if r := emptyRequest(command[0]); r != nil && proto.Unmarshal(command[1:], r) == nil {
			return r, nil
		}
	}
	return nil, status.Errorf(codes.InvalidArgument, "store: command %.16q: expected one of Encode", command)
}

func emptyRequest(kind byte) Request {
	switch kind {
	case kindPut:
		return &pb.PutRequest{}
	case kindDelete:
		return &pb.DeleteRangeRequest{}
	case kindTxn:
		return &pb.TxnRequest{}
	case kindCompact:
		return &pb.CompactionRequest{}
	case kindGrant:
		return &pb.LeaseGrantRequest{}
	case kindRenew:
		return &pb.LeaseKeepAliveRequest{}
	case kindRevoke:
		return &pb.LeaseRevokeRequest{}
	case kindMember:
		return &pb.Member{}
	case kindExpire:
		return Expire{&pb.LeaseRevokeRequest{}}
	case kindSweep:
		return Sweep{&emptypb.Empty{}}
	}
	return nil
}

// encodeResult returns a gRPC code as one byte. The response follows the code OK, and a message any other.
// The code Aborted stands for a *RoomError.
func encodeResult(response proto.Message, err error) []byte {
	if lack, ok := errors.AsType[*RoomError](err); ok {
		return strconv.AppendInt([]byte{byte(codes.Aborted)}, int64(lack.Bytes), 10)
	}
	if err != nil {
		s := status.Convert(err)
		return append([]byte{byte(s.Code())}, s.Message()...)
	}
	return marshal(byte(codes.OK), response)
}

// DecodeResult reads a result of Apply into the response that fits the request, or returns etcd's error.
func DecodeResult(result []byte, response proto.Message) error {
	switch code := codes.Code(result[0]); code {
	case codes.OK:
		return proto.Unmarshal(result[1:], response)
	case codes.Aborted:
		bytes, err := strconv.Atoi(string(result[1:]))
		return cmp.Or[error](err, &RoomError{bytes})
	default:
		return status.Error(code, string(result[1:]))
	}
}

// marshal returns a byte and a message. Replicas compare their results, so the encoding is deterministic.
func marshal(first byte, m proto.Message) []byte {
	b := append(make([]byte, 0, 1+proto.Size(m)), first)
	b, err := proto.MarshalOptions{Deterministic: true, UseCachedSize: true}.MarshalAppend(b, m)
	if err != nil {
		panic(err) // Only a Member can fail, by a string that is no UTF-8.
	}
	return b
}
