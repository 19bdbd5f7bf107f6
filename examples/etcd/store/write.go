package store

import (
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// writer makes the writes of one command. The first of them raises the store's revision to next.
type writer struct {
	*Store
	next int64
}

// admitPut returns the error of a put, if it has one in the present state.
func (s *Store) admitPut(r *pb.PutRequest) error {
	if r.Lease != 0 && !s.leases.has(r.Lease) {
		return rpctypes.ErrGRPCLeaseNotFound
	}
	if (r.IgnoreValue || r.IgnoreLease) && s.keys.history(r.Key).at(s.revision) == nil {
		return rpctypes.ErrGRPCKeyNotFound
	}
	return nil
}

func (w writer) put(r *pb.PutRequest) *pb.PutResponse {
	h := w.keys.history(r.Key)
	old := h.at(w.revision)
	v := &version{
		Key: h.key, Value: r.Value, Lease: r.Lease, CreateRevision: w.next, ModRevision: w.next, Version: 1,
	}
	if old != nil {
		v.CreateRevision, v.Version = old.CreateRevision, old.Version+1
	}
	if r.IgnoreValue {
		v.Value = old.GetValue()
	}
	if r.IgnoreLease {
		v.Lease = old.GetLease()
	}
	w.write(h, v)
	response := &pb.PutResponse{Header: w.header()}
	if r.PrevKv {
		response.PrevKv = old
	}
	return response
}

func (w writer) deleteRange(r *pb.DeleteRangeRequest) *pb.DeleteRangeResponse {
	var found []*version
	w.keys.scan(Span{r.Key, r.RangeEnd}, w.revision, func(v *version) bool {
		found = append(found, v)
		return true
	})
	for _, v := range found {
		w.remove(v.Key)
	}
	response := &pb.DeleteRangeResponse{Header: w.header(), Deleted: int64(len(found))}
	if r.PrevKv {
		response.PrevKvs = found
	}
	return response
}

// remove deletes a key that exists.
func (w writer) remove(key []byte) {
	w.write(w.keys.history(key), &version{Key: key, ModRevision: w.next})
}

func (w writer) write(h history, v *version) {
	w.revision = w.next
	w.record(h, v)
}

// record adds the newest version of a key to the index, the log and the keys of its lease.
func (s *Store) record(h history, v *version) {
	if v.ModRevision >= s.compacted { // An image has older versions too.
		s.log = append(s.log, changeOf(h, v))
	}
	s.leases.move(v.Key, h.at(v.ModRevision).GetLease(), v.Lease)
	s.keys.ReplaceOrInsert(history{h.key, append(h.versions, v)})
	s.size.Add(weight(v))
}
