package store

import (
	"slices"
	"sort"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// sweepChanges is how many changes one command sweeps. Other commands wait a few milliseconds for it.
const sweepChanges = 4096

// Change is one write of one key.
type Change struct {
	// After is the key as the write has left it. A deletion leaves only Key and ModRevision.
	After *mvccpb.KeyValue
	// Before is the key in the previous revision. It is nil if the write has created the key, and may be nil
	// if the previous revision is compacted.
	Before *mvccpb.KeyValue
}

// changeOf returns the change that a new version makes to a history.
func changeOf(h history, v *version) Change {
	if v.Version == 1 {
		return Change{After: v}
	}
	return Change{After: v, Before: h.at(v.ModRevision - 1)}
}

// Deletes reports whether the change is a deletion.
func (c Change) Deletes() bool { return isTombstone(c.After) }

// Compacted returns the oldest revision that can be read, or -1 before the first compaction.
func (s *Store) Compacted() int64 { return s.compacted }

// Changes returns the changes from a revision on, which is at least Compacted, in their order.
func (s *Store) Changes(from int64) []Change { return slices.Clip(s.log[s.logIndex(from):]) }

// logIndex returns where the log reaches a revision.
func (s *Store) logIndex(revision int64) int {
	n := len(s.log)
	if n > 1 && s.log[n-2].After.ModRevision < revision && revision <= s.log[n-1].After.ModRevision {
		return n - 1 // Most revisions have one change, and most callers want the newest.
	}
	return sort.Search(n, func(i int) bool { return s.log[i].After.ModRevision >= revision })
}

// compact makes the revisions below one unreadable at once. Their memory is freed in steps, by sweep.
func (s *Store) compact(revision int64) (*pb.CompactionResponse, error) {
	if revision == s.compacted {
		return nil, rpctypes.ErrGRPCCompacted
	}
	if err := s.admitRevision(revision); err != nil {
		return nil, err
	}
	s.compacted, s.swept = revision, 0
	s.sweep()
	return &pb.CompactionResponse{Header: s.header()}, nil
}

// Swept reports whether the memory of all compacted revisions is free. If not, a Sweep frees more.
func (s *Store) Swept() bool { return s.swept == s.logIndex(s.compacted+1) }

// sweep drops the versions that some more changes up to the compacted revision have replaced. No result and
// no image shows how far it has come, so replicas may differ in that.
func (s *Store) sweep() {
	left := s.log[s.swept:s.logIndex(s.compacted+1)]
	n := min(len(left), sweepChanges)
	for _, c := range left[:n] {
		s.size.Add(-s.keys.trim(c.After.Key, s.compacted))
	}
	dropped := min(s.swept+n, s.logIndex(s.compacted)) // A watch may begin at the compacted revision.
	s.log, s.swept = s.log[dropped:], s.swept+n-dropped
	if n > 0 && n == len(left) { // The array, which an image may share, still points to the dropped versions.
		s.log = slices.Clone(s.log)
		for i := range s.swept {
			s.log[i].Before = nil
		}
	}
}
