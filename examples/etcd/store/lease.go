package store

import (
	"bytes"
	"cmp"
	"time"

	"github.com/google/btree"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const (
	// A lease lasts for minTTL to maxTTL seconds, as with etcd's defaults.
	minTTL, maxTTL = 2, 9_000_000_000
	// leaseWeight estimates the memory of a lease.
	leaseWeight = 100
)

// lease is granted for ttl seconds. Its deadline is an agreed time in Unix milliseconds, because the
// nanoseconds of maxTTL would overflow.
type lease struct{ id, ttl, deadline int64 }

// attachment says that a key ends with a lease.
type attachment struct {
	lease int64
	key   []byte
}

// leases has all leases in two orders, and their keys.
type leases struct {
	byID, byDeadline *btree.BTreeG[lease]
	attached         *btree.BTreeG[attachment]
}

func newLeases() leases {
	return leases{
		byID: btree.NewG(degree, func(a, b lease) bool { return a.id < b.id }),
		byDeadline: btree.NewG(degree, func(a, b lease) bool {
			return cmp.Or(cmp.Compare(a.deadline, b.deadline), cmp.Compare(a.id, b.id)) < 0
		}),
		attached: btree.NewG(degree, func(a, b attachment) bool {
			return cmp.Or(cmp.Compare(a.lease, b.lease), bytes.Compare(a.key, b.key)) < 0
		}),
	}
}

func (ls leases) get(id int64) (l lease, found bool) { return ls.byID.Get(lease{id: id}) }
func (ls leases) has(id int64) bool                  { return ls.byID.Has(lease{id: id}) }

func (ls leases) set(l lease) {
	if old, found := ls.byID.ReplaceOrInsert(l); found {
		ls.byDeadline.Delete(old)
	}
	ls.byDeadline.ReplaceOrInsert(l)
}

// move attaches a key to another lease. The id 0 stands for none.
func (ls leases) move(key []byte, from, to int64) {
	if from != to && from != 0 {
		ls.attached.Delete(attachment{from, key})
	}
	if from != to && to != 0 {
		ls.attached.ReplaceOrInsert(attachment{to, key})
	}
}

// keys returns the keys of a lease, in order.
func (ls leases) keys(id int64) (keys [][]byte) {
	ls.attached.AscendGreaterOrEqual(attachment{lease: id}, func(a attachment) bool {
		if a.lease == id {
			keys = append(keys, a.key)
		}
		return a.lease == id
	})
	return keys
}

func (l lease) renewed(now time.Time) lease { return lease{l.id, l.ttl, now.UnixMilli() + 1000*l.ttl} }
func (l lease) overdue(now time.Time) bool  { return l.deadline < now.UnixMilli() }

// grant needs the id in the request, because Apply has no randomness.
func (s *Store) grant(r *pb.LeaseGrantRequest, now time.Time) (*pb.LeaseGrantResponse, error) {
	switch {
	case r.ID == 0:
		return nil, rpctypes.ErrGRPCLeaseNotFound
	case r.TTL > maxTTL:
		return nil, rpctypes.ErrGRPCLeaseTTLTooLarge
	case s.leases.has(r.ID):
		return nil, rpctypes.ErrGRPCLeaseExist
	}
	l := lease{id: r.ID, ttl: max(r.TTL, minTTL)}
	s.leases.set(l.renewed(now))
	s.size.Add(leaseWeight)
	return &pb.LeaseGrantResponse{Header: s.header(), ID: l.id, TTL: l.ttl}, nil
}

// renew also saves an overdue lease, because its keys are still there. The TTL of an unknown lease is 0.
func (s *Store) renew(id int64, now time.Time) *pb.LeaseKeepAliveResponse {
	l, found := s.leases.get(id)
	if found {
		s.leases.set(l.renewed(now))
	}
	return &pb.LeaseKeepAliveResponse{Header: s.header(), ID: id, TTL: l.ttl}
}

func (w writer) revoke(id int64) (*pb.LeaseRevokeResponse, error) {
	l, found := w.leases.byID.Delete(lease{id: id})
	if !found {
		return nil, rpctypes.ErrGRPCLeaseNotFound
	}
	w.leases.byDeadline.Delete(l)
	w.size.Add(-leaseWeight)
	for _, key := range w.leases.keys(id) {
		w.remove(key)
	}
	return &pb.LeaseRevokeResponse{Header: w.header()}, nil
}

// expire looks at the deadline again, because a renewal may have overtaken the command.
func (w writer) expire(id int64, now time.Time) (*pb.LeaseRevokeResponse, error) {
	if l, found := w.leases.get(id); found && !l.overdue(now) {
		return nil, status.Error(codes.FailedPrecondition, "store: the lease is not overdue")
	}
	return w.revoke(id)
}

// Overdue returns the ids of at most so many leases whose deadline has passed, the oldest first.
func (s *Store) Overdue(now time.Time, most int) (ids []int64) {
	s.leases.byDeadline.Ascend(func(l lease) bool {
		wanted := l.overdue(now) && len(ids) < most
		if wanted {
			ids = append(ids, l.id)
		}
		return wanted
	})
	return ids
}

// Overlong returns the ids of at most so many leases that were granted or renewed after a time.
func (s *Store) Overlong(after time.Time, most int) (ids []int64) {
	s.leases.byDeadline.Descend(func(l lease) bool {
		if l.deadline > l.renewed(after).deadline {
			ids = append(ids, l.id)
		}
		return len(ids) < most && !l.overdue(after)
	})
	return ids
}

// TimeToLive returns how many whole seconds a lease has left, or -1 for an unknown one.
func (s *Store) TimeToLive(r *pb.LeaseTimeToLiveRequest, now time.Time) *pb.LeaseTimeToLiveResponse {
	response := &pb.LeaseTimeToLiveResponse{Header: s.header(), ID: r.ID, TTL: -1}
	if l, found := s.leases.get(r.ID); found {
		response.GrantedTTL, response.TTL = l.ttl, min(max((l.deadline-now.UnixMilli())/1000, 0), l.ttl)
		if r.Keys {
			response.Keys = s.leases.keys(r.ID)
		}
	}
	return response
}

// Leases lists all leases, in the order of their deadlines.
func (s *Store) Leases() *pb.LeaseLeasesResponse {
	response := &pb.LeaseLeasesResponse{Header: s.header()}
	s.leases.byDeadline.Ascend(func(l lease) bool {
		response.Leases = append(response.Leases, &pb.LeaseStatus{ID: l.id})
		return true
	})
	return response
}
