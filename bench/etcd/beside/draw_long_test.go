//go:build long

package main

import (
	"math/rand/v2"
	"strconv"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// drawer makes random requests, of which some are wrong.
type drawer struct {
	*rand.Rand
	revision int64 // That of both servers.
	// endless says that deletions may have no end. Otherwise puts may ignore their value or lease.
	// etcd panics if a transaction has both for one key.
	endless bool
}

func pick[T any](d *drawer, all ...T) T { return all[d.IntN(len(all))] }
func (d *drawer) oneIn(n int) bool      { return d.IntN(n) == 0 }

// key returns one of 11. etcd's sort is stable for at most 12.
func (d *drawer) key() []byte {
	if d.oneIn(150) {
		return nil
	}
	return []byte(pick(d, "\x00", "a", "a\x00", "a/", "a/1", "a/2", "a0", "b", "b/1", "c\xff", "\xff"))
}

func (d *drawer) end() []byte {
	if d.oneIn(2) {
		return nil
	}
	return d.key()
}

func (d *drawer) value() []byte {
	return []byte(pick(d, "", "x", "y", "\xff", strconv.Itoa(d.IntN(100))))
}
func (d *drawer) lease() int64 { return pick[int64](d, 1, 2, 3, -4) }

// near returns a revision around the present one, or 0 in all but one of so many cases.
func (d *drawer) near(cases int) int64 {
	switch {
	case !d.oneIn(cases):
		return 0
	case d.oneIn(20):
		return pick[int64](d, -2, -1, 1)
	}
	return d.revision + 1 - d.Int64N(pick[int64](d, 4, 20, 100))
}

func (d *drawer) read() *pb.RangeRequest {
	r := &pb.RangeRequest{
		Key: d.key(), RangeEnd: d.end(), Revision: d.near(3), Limit: pick[int64](d, 0, 0, 1, 2, 5, -1),
		Serializable: d.oneIn(4), KeysOnly: d.oneIn(5), CountOnly: d.oneIn(8),
		MinModRevision: d.near(12), MaxModRevision: d.near(12),
		MinCreateRevision: d.near(12), MaxCreateRevision: d.near(12),
	}
	if d.oneIn(2) {
		r.Key, r.RangeEnd = []byte{0}, []byte{0}
	}
	if d.oneIn(2) {
		r.SortOrder = pb.RangeRequest_SortOrder(d.IntN(3))
		r.SortTarget = pb.RangeRequest_SortTarget(d.IntN(5))
	}
	if d.oneIn(100) {
		r.SortOrder += pb.RangeRequest_SortOrder(d.IntN(4))
		r.SortTarget += pb.RangeRequest_SortTarget(d.IntN(6))
	}
	return r
}

func (d *drawer) put() *pb.PutRequest {
	r := &pb.PutRequest{Key: d.key(), Value: d.value(), PrevKv: d.oneIn(2)}
	if d.oneIn(4) {
		r.Lease = d.lease()
	}
	r.IgnoreValue, r.IgnoreLease = !d.endless && d.oneIn(10), !d.endless && d.oneIn(10)
	if r.IgnoreValue && !d.oneIn(5) {
		r.Value = nil
	}
	return r
}

func (d *drawer) deletion() *pb.DeleteRangeRequest {
	r := &pb.DeleteRangeRequest{Key: d.key(), RangeEnd: d.end(), PrevKv: d.oneIn(2)}
	if string(r.RangeEnd) == "\x00" && !d.endless {
		r.RangeEnd = nil
	}
	return r
}

func (d *drawer) comparison() *pb.Compare {
	c := &pb.Compare{
		Key: d.key(), RangeEnd: d.end(),
		Target: pb.Compare_CompareTarget(d.IntN(5)), Result: pb.Compare_CompareResult(d.IntN(4)),
	}
	operand := c.Target
	if d.oneIn(20) { // An operand of another target, and unknown values.
		c.Target, c.Result = pb.Compare_CompareTarget(d.IntN(6)), pb.Compare_CompareResult(d.IntN(5))
	}
	switch operand {
	case pb.Compare_VERSION:
		c.TargetUnion = &pb.Compare_Version{Version: d.Int64N(4)}
	case pb.Compare_CREATE:
		c.TargetUnion = &pb.Compare_CreateRevision{CreateRevision: d.near(2)}
	case pb.Compare_MOD:
		c.TargetUnion = &pb.Compare_ModRevision{ModRevision: d.near(2)}
	case pb.Compare_VALUE:
		c.TargetUnion = &pb.Compare_Value{Value: d.value()}
	case pb.Compare_LEASE:
		c.TargetUnion = &pb.Compare_Lease{Lease: pick(d, 0, d.lease())}
	}
	return c
}

func (d *drawer) txn(depth int) *pb.TxnRequest {
	r := &pb.TxnRequest{Success: d.branch(depth), Failure: d.branch(depth)}
	comparisons := d.IntN(3)
	if d.oneIn(100) {
		comparisons = 124 + d.IntN(6)
	}
	for c := d.comparison(); len(r.Compare) < comparisons; {
		if r.Compare = append(r.Compare, c); comparisons < 3 {
			c = d.comparison()
		}
	}
	return r
}

func (d *drawer) branch(depth int) (all []*pb.RequestOp) {
	for range d.IntN(4) {
		op := &pb.RequestOp{}
		switch n := d.IntN(200); {
		case n < 70:
			op.Request = &pb.RequestOp_RequestPut{RequestPut: d.put()}
		case n < 100:
			op.Request = &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: d.deletion()}
		case n < 140 && depth > 0:
			op.Request = &pb.RequestOp_RequestTxn{RequestTxn: d.txn(depth - 1)}
		case n < 199:
			op.Request = &pb.RequestOp_RequestRange{RequestRange: d.read()}
		}
		all = append(all, op)
	}
	return all
}

func (d *drawer) watch() *pb.WatchCreateRequest {
	r := &pb.WatchCreateRequest{
		Key: d.key(), RangeEnd: d.end(), StartRevision: pick(d, d.near(1), d.near(1), 0, d.revision+3),
		PrevKv: d.oneIn(2), Fragment: d.oneIn(4),
	}
	if r.StartRevision == 0 { // Whether the id of a compacted watcher is free would depend on the timing.
		r.WatchId = pick[int64](d, 0, 20, 21)
	}
	for range pick(d, 0, 0, 0, 1, 2) {
		r.Filters = append(r.Filters, pb.WatchCreateRequest_FilterType(d.IntN(3)))
	}
	return r
}
