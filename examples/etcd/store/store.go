package store

import (
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"paxon/machine"
)

// Store is etcd's keys and leases as a machine.Machine. Its other methods only read, and are for the
// functions that Replica.Read and Replica.View call. What they return stays valid afterwards, and must not be
// changed.
type Store struct {
	// OnApply gets each command before it is applied. It may be nil.
	OnApply func(machine.Command)

	// revision is that of the last write. An empty store has revision 1, and a restored one its floor.
	revision int64
	// compacted is the oldest revision that can be read, or -1 before the first compaction.
	compacted int64
	keys      index
	// log has the changes from compacted on, after older ones that are not swept yet. An image may share it.
	log []Change
	// swept counts the changes at the beginning of the log whose older versions are dropped.
	swept   int
	leases  leases
	members map[uint64]*pb.Member

	// unabridged is the response to the last command, if its result says that it is too large.
	unabridged proto.Message

	size     atomic.Int64 // The weight of all versions and leases.
	observer Observer
}

// Observer follows a Store at one process. The applier calls it, so its methods must not block.
type Observer interface {
	// Changed has the changes of a new revision, of which there is at least one.
	Changed(revision int64, changes []Change)
	// Restored says that the state has skipped revisions, as by an image. It had reached this one.
	Restored(reached int64)
}

// New returns an empty store. The observer may be nil.
func New(o Observer) *Store {
	s := &Store{observer: o}
	s.reset()
	return s
}

func (s *Store) reset() {
	s.revision, s.compacted, s.log, s.swept = 1, -1, nil, 0
	s.keys, s.leases, s.members = newIndex(), newLeases(), map[uint64]*pb.Member{}
	s.size.Store(0)
}

// Revision returns the revision of the last write.
func (s *Store) Revision() int64 { return s.revision }

// Size estimates the memory of the store, in bytes. Any goroutine may call it at any time.
func (s *Store) Size() int64 { return s.size.Load() }

// Apply executes a command of Encode, and returns a result for DecodeResult. All writes of the command share
// one new revision.
func (s *Store) Apply(c machine.Command) []byte {
	if s.OnApply != nil {
		s.OnApply(c)
	}
	s.unabridged = nil
	s.skipTo(int64(c.Floor))
	request, err := Decode(c.Bytes)
	if err == nil && c.Version >= Version {
		err = s.Admit(request, roomOf(request))
	}
	if err != nil {
		return encodeResult(nil, err)
	}
	before := s.revision
	response, err := s.execute(request, c.Time)
	if s.revision > before && s.observer != nil {
		s.observer.Changed(s.revision, s.log[s.logIndex(s.revision):])
	}
	if err == nil && c.Version < Version {
		err = s.abridge(response)
	}
	return encodeResult(response, err)
}

// skipTo continues a restored store above the revisions of the old cluster. It compacts all below, so that a
// client that watches from one of them learns that it has missed changes.
func (s *Store) skipTo(floor int64) {
	if floor <= s.revision {
		return
	}
	if s.observer != nil {
		s.observer.Restored(s.revision)
	}
	s.revision, s.compacted, s.swept = floor, floor, 0
}

// execute changes nothing if it returns an error, unless that is errUnanswered.
func (s *Store) execute(request Request, now time.Time) (proto.Message, error) {
	w := writer{s, s.revision + 1}
	switch r := request.(type) {
	case *pb.PutRequest:
		if err := s.admitPut(r); err != nil {
			return nil, err
		}
		return w.put(r), nil
	case *pb.DeleteRangeRequest:
		return w.deleteRange(r), nil
	case *pb.TxnRequest:
		return w.txn(r)
	case *pb.CompactionRequest:
		return s.compact(r.Revision)
	case *pb.LeaseGrantRequest:
		return s.grant(r, now)
	case *pb.LeaseKeepAliveRequest:
		return s.renew(r.ID, now), nil
	case *pb.LeaseRevokeRequest:
		return w.revoke(r.ID)
	case Expire:
		return w.expire(r.ID, now)
	case *pb.Member:
		s.announce(r)
	case Sweep:
		s.sweep()
	}
	return s.header(), nil
}

func (s *Store) header() *pb.ResponseHeader { return &pb.ResponseHeader{Revision: s.revision} }
