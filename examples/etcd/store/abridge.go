package store

import (
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"paxon/examples/etcd/internal/pieces"
	"paxon/machine"
)

// The first build of version 1 has encoded each response whole. Its commands keep their effects, and replicas
// compare the same bytes as that build, up to these limits. Beyond them only the new builds agree.
const (
	// foundBytes is the memory for the keys that the ranges of a transaction find, without their values.
	foundBytes = 128 << 20
	// comparedBytes is the largest response that replicas compare.
	comparedBytes int64 = 16 << 30
)

var errUnanswered = status.Errorf(codes.Unknown, "the request has had its effect, but its response is too "+
	"large: expected at most %d bytes: read the keys by separate ranges", resultBytes)

var _ machine.Abridger = (*Store)(nil)

// foundWeight estimates the memory of the keys that a range has found. Only KeysOnly copies versions.
func foundWeight(r *pb.RangeRequest, found *pb.RangeResponse) int64 {
	if r.KeysOnly {
		return 136 * int64(len(found.Kvs))
	}
	return 8 * int64(len(found.Kvs))
}

// abridge returns errUnanswered if a response of version 1 is too large to be encoded.
func (s *Store) abridge(response proto.Message) error {
	size := proto.Size(response)
	if size <= resultBytes {
		return nil
	}
	if int64(size) <= comparedBytes {
		s.unabridged = response
	}
	return errUnanswered
}

// Unabridged implements machine.Abridger.
func (s *Store) Unabridged() func(io.Writer) {
	response := s.unabridged
	if s.unabridged = nil; response == nil {
		return nil
	}
	return func(w io.Writer) {
		var scratch []byte
		write := func(b []byte) { _, _ = w.Write(b) } // The writer never fails.
		write([]byte{byte(codes.OK)})
		pieces.Split(response, pieces.Sink{Bytes: write, Value: write, Message: func(m proto.Message, _ int) {
			scratch = pieces.Append(scratch[:0], m)
			write(scratch)
		}})
	}
}
