package store

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// plan is the branches that a transaction takes. All comparisons, also those of nested transactions, see the
// state before its first write. So do the checks, and a transaction never fails halfway.
type plan struct {
	succeeded  bool
	operations []*pb.RequestOp
	nested     []plan // One for each transaction among the operations.
}

// ReadOnly reports whether both branches of a transaction have only ranges, and whether all of them are
// serializable.
func ReadOnly(r *pb.TxnRequest) (readOnly, serializable bool) {
	serializable = true
	for _, branch := range [...][]*pb.RequestOp{r.Success, r.Failure} {
		for _, op := range branch {
			if op.GetRequestRange() == nil {
				return false, false
			}
			serializable = serializable && op.GetRequestRange().Serializable
		}
	}
	return true, serializable
}

// ReadTxn executes a transaction that is ReadOnly. Its response may be as large as the store, like that of
// one range.
func (s *Store) ReadTxn(r *pb.TxnRequest) (*pb.TxnResponse, error) {
	if readOnly, _ := ReadOnly(r); !readOnly {
		return nil, status.Error(codes.Internal, "store: a transaction with writes: expected it as a command")
	}
	if _, err := s.measure(r, max(resultBytes, s.Size())); err != nil {
		return nil, err
	}
	p, err := s.plan(r)
	if err != nil {
		return nil, err
	}
	response := writer{Store: s}.follow(p, new(int64(math.MaxInt64)))
	response.Header.Revision = s.revision
	return response, nil
}

func (w writer) txn(r *pb.TxnRequest) (*pb.TxnResponse, error) {
	p, err := w.plan(r)
	if err != nil {
		return nil, err
	}
	left := int64(foundBytes)
	response := w.follow(p, &left)
	if left < 0 {
		return nil, errUnanswered
	}
	response.Header.Revision = w.revision
	return response, nil
}

func (s *Store) plan(r *pb.TxnRequest) (p plan, err error) {
	p.succeeded = !slices.ContainsFunc(r.Compare, func(c *pb.Compare) bool { return !s.holds(c) })
	if p.operations = r.Failure; p.succeeded {
		p.operations = r.Success
	}
	for _, op := range p.operations {
		switch op := op.Request.(type) {
		case *pb.RequestOp_RequestRange:
			if revision := op.RequestRange.Revision; revision != 0 {
				err = s.admitRevision(revision)
			}
		case *pb.RequestOp_RequestPut:
			err = s.admitPut(op.RequestPut)
		case *pb.RequestOp_RequestTxn:
			var nested plan
			nested, err = s.plan(op.RequestTxn)
			p.nested = append(p.nested, nested)
		}
		if err != nil {
			return p, err
		}
	}
	return p, nil
}

// follow executes a plan. Each operation sees the writes of the earlier ones. The keys that ranges find
// take their memory from left. Once that is negative, only the writes are executed.
func (w writer) follow(p plan, left *int64) *pb.TxnResponse {
	response := &pb.TxnResponse{Header: &pb.ResponseHeader{}, Succeeded: p.succeeded}
	for _, op := range p.operations {
		done := &pb.ResponseOp{}
		switch op := op.Request.(type) {
		case *pb.RequestOp_RequestRange:
			if *left >= 0 {
				found := w.read(op.RequestRange)
				done.Response = &pb.ResponseOp_ResponseRange{ResponseRange: found}
				*left -= foundWeight(op.RequestRange, found)
			}
		case *pb.RequestOp_RequestPut:
			done.Response = &pb.ResponseOp_ResponsePut{ResponsePut: w.put(op.RequestPut)}
		case *pb.RequestOp_RequestDeleteRange:
			deleted := w.deleteRange(op.RequestDeleteRange)
			done.Response = &pb.ResponseOp_ResponseDeleteRange{ResponseDeleteRange: deleted}
		case *pb.RequestOp_RequestTxn:
			done.Response = &pb.ResponseOp_ResponseTxn{ResponseTxn: w.follow(p.nested[0], left)}
			p.nested = p.nested[1:]
		}
		response.Responses = append(response.Responses, done)
	}
	return response
}

// holds reports whether a comparison is true of all keys in its span. A span without keys counts as one key
// whose numbers are 0, and for which no comparison of the value is true.
func (s *Store) holds(c *pb.Compare) bool {
	empty, all := true, true
	s.keys.scan(Span{c.Key, c.RangeEnd}, s.revision, func(v *version) bool {
		empty, all = false, satisfies(v, c)
		return all
	})
	if empty {
		return c.Target != pb.Compare_VALUE && satisfies(&version{}, c)
	}
	return all
}

func satisfies(v *version, c *pb.Compare) bool {
	var order int
	switch c.Target {
	case pb.Compare_VERSION:
		order = cmp.Compare(v.Version, c.GetVersion())
	case pb.Compare_CREATE:
		order = cmp.Compare(v.CreateRevision, c.GetCreateRevision())
	case pb.Compare_MOD:
		order = cmp.Compare(v.ModRevision, c.GetModRevision())
	case pb.Compare_VALUE:
		order = bytes.Compare(v.Value, c.GetValue())
	case pb.Compare_LEASE:
		order = cmp.Compare(v.Lease, c.GetLease())
	}
	switch c.Result {
	case pb.Compare_EQUAL:
		return order == 0
	case pb.Compare_NOT_EQUAL:
		return order != 0
	case pb.Compare_GREATER:
		return order > 0
	case pb.Compare_LESS:
		return order < 0
	default:
		return true
	}
}
