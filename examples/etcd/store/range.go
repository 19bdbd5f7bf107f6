package store

import (
	"bytes"
	"cmp"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// Range reads the keys of a span, as of the request's revision or the present one.
func (s *Store) Range(r *pb.RangeRequest) (*pb.RangeResponse, error) {
	if r.Revision > 0 {
		if err := s.admitRevision(r.Revision); err != nil {
			return nil, err
		}
	}
	return s.read(r), nil
}

// admitRevision returns an error if a revision cannot be read.
func (s *Store) admitRevision(revision int64) error {
	switch {
	case revision > s.revision:
		return rpctypes.ErrGRPCFutureRev
	case revision < s.compacted:
		return rpctypes.ErrGRPCCompacted
	}
	return nil
}

func (s *Store) read(r *pb.RangeRequest) *pb.RangeResponse {
	revision := s.revision
	if r.Revision > 0 {
		revision = r.Revision
	}
	response := &pb.RangeResponse{Header: s.header()}
	var found []*version
	stopsEarly := r.Limit > 0 && Plain(r)
	s.keys.scan(Span{r.Key, r.RangeEnd}, revision, func(v *version) bool {
		response.Count++ // It ignores the limit and the filters.
		if enough := r.CountOnly || stopsEarly && int64(len(found)) > r.Limit; !enough && passes(r, v) {
			found = append(found, v)
		}
		return true
	})
	sortVersions(found, r.SortTarget, r.SortOrder)
	if r.Limit > 0 && int64(len(found)) > r.Limit {
		found, response.More = slices.Clone(found[:r.Limit]), true // The response must not keep the others.
	}
	if r.KeysOnly {
		for i, v := range found {
			found[i] = &version{
				Key: v.Key, CreateRevision: v.CreateRevision, ModRevision: v.ModRevision, Version: v.Version,
			}
			if r.SortTarget == pb.RangeRequest_VALUE { // Only then does etcd read more than its index.
				found[i].Lease = v.Lease
			}
		}
	}
	response.Kvs = found
	return response
}

// Plain reports whether a range has no filter, and no order but that of the keys. Such a range collects only
// one key more than its limit. As in etcd, a sort target without an order sorts only these keys.
func Plain(r *pb.RangeRequest) bool {
	byKey := r.SortTarget == pb.RangeRequest_KEY && r.SortOrder == pb.RangeRequest_ASCEND
	filters := r.MinModRevision | r.MaxModRevision | r.MinCreateRevision | r.MaxCreateRevision
	return filters == 0 && (byKey || r.SortOrder == pb.RangeRequest_NONE)
}

// passes applies the filters of a range.
func passes(r *pb.RangeRequest, v *version) bool {
	within := func(revision, least, most int64) bool {
		return revision >= least && (most == 0 || revision <= most)
	}
	return within(v.ModRevision, r.MinModRevision, r.MaxModRevision) &&
		within(v.CreateRevision, r.MinCreateRevision, r.MaxCreateRevision)
}

// sortVersions sorts versions that are in the order of their keys. Ties stay in that order.
func sortVersions(all []*version, target pb.RangeRequest_SortTarget, order pb.RangeRequest_SortOrder) {
	descends := order == pb.RangeRequest_DESCEND
	if target == pb.RangeRequest_KEY && !descends {
		return
	}
	slices.SortStableFunc(all, func(a, b *version) int {
		if descends {
			a, b = b, a
		}
		switch target {
		case pb.RangeRequest_VERSION:
			return cmp.Compare(a.Version, b.Version)
		case pb.RangeRequest_CREATE:
			return cmp.Compare(a.CreateRevision, b.CreateRevision)
		case pb.RangeRequest_MOD:
			return cmp.Compare(a.ModRevision, b.ModRevision)
		case pb.RangeRequest_VALUE:
			return bytes.Compare(a.Value, b.Value)
		default:
			return bytes.Compare(a.Key, b.Key)
		}
	})
}
