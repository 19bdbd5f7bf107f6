package server

import (
	"cmp"
	"maps"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"paxon/examples/etcd/store"
)

// txnOperations is etcd's default for the longest list of a transaction. A nested one has what its parents
// leave.
const txnOperations = 128

func checkKey(key []byte) error {
	if len(key) == 0 {
		return rpctypes.ErrGRPCEmptyKey
	}
	return nil
}

func checkRange(r *pb.RangeRequest) error {
	_, order := pb.RangeRequest_SortOrder_name[int32(r.SortOrder)]
	_, target := pb.RangeRequest_SortTarget_name[int32(r.SortTarget)]
	if !order || !target {
		return cmp.Or(checkKey(r.Key), rpctypes.ErrGRPCInvalidSortOption)
	}
	return checkKey(r.Key)
}

func checkPut(r *pb.PutRequest) error {
	switch {
	case len(r.Key) == 0:
		return rpctypes.ErrGRPCEmptyKey
	case r.IgnoreValue && len(r.Value) > 0:
		return rpctypes.ErrGRPCValueProvided
	case r.IgnoreLease && r.Lease != 0:
		return rpctypes.ErrGRPCLeaseProvided
	}
	return nil
}

// checkTxn also reports whether a branch has a put.
func checkTxn(r *pb.TxnRequest) (puts bool, err error) {
	if err := checkOperations(r, txnOperations); err != nil {
		return false, err
	}
	w, err := writesOfTxn(r)
	return len(w.puts) > 0, err
}

func checkOperations(r *pb.TxnRequest, most int) error {
	longest := max(len(r.Compare), len(r.Success), len(r.Failure))
	if longest > most {
		return rpctypes.ErrGRPCTooManyOps
	}
	var err error
	for _, c := range r.Compare {
		err = cmp.Or(err, checkKey(c.Key))
	}
	for _, op := range slices.Concat(r.Success, r.Failure) {
		switch op := op.Request.(type) {
		case *pb.RequestOp_RequestRange:
			err = cmp.Or(err, checkRange(op.RequestRange))
		case *pb.RequestOp_RequestPut:
			err = cmp.Or(err, checkPut(op.RequestPut))
		case *pb.RequestOp_RequestDeleteRange:
			err = cmp.Or(err, checkKey(op.RequestDeleteRange.Key))
		case *pb.RequestOp_RequestTxn:
			err = cmp.Or(err, checkOperations(op.RequestTxn, most-longest))
		default:
			err = cmp.Or(err, rpctypes.ErrGRPCKeyNotFound)
		}
	}
	return err
}

// writes are what a part of a transaction may put and delete.
type writes struct {
	puts    map[string]bool
	deletes []store.Span
}

// writesOfTxn unites the branches, which may put the same key because only one of them runs.
func writesOfTxn(r *pb.TxnRequest) (writes, error) {
	w, err := writesOf(r.Success)
	other, otherErr := writesOf(r.Failure)
	maps.Copy(w.puts, other.puts)
	w.deletes = append(w.deletes, other.deletes...)
	return w, cmp.Or(err, otherErr)
}

// writesOf refuses a branch that puts a key twice, or puts and deletes it. It overlooks what etcd overlooks:
// deletions without an end, and those of a nested transaction for the puts of earlier nested ones.
func writesOf(branch []*pb.RequestOp) (w writes, err error) {
	w.puts = map[string]bool{}
	put := func(key []byte) {
		deletes := func(s store.Span) bool { return !s.Endless() && s.Has(key) }
		if w.puts[string(key)] || slices.ContainsFunc(w.deletes, deletes) {
			err = rpctypes.ErrGRPCDuplicateKey
		}
		w.puts[string(key)] = true
	}
	for _, op := range branch {
		if r := op.GetRequestDeleteRange(); r != nil {
			w.deletes = append(w.deletes, store.Span{Key: r.Key, End: r.RangeEnd})
		}
	}
	for _, op := range branch {
		if r := op.GetRequestTxn(); r != nil {
			nested, nestedErr := writesOfTxn(r)
			for key := range nested.puts {
				put([]byte(key))
			}
			w.deletes, err = append(w.deletes, nested.deletes...), cmp.Or(err, nestedErr)
		}
	}
	for _, op := range branch {
		if r := op.GetRequestPut(); r != nil {
			put(r.Key)
		}
	}
	return w, err
}
