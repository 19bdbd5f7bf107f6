package main

import "go.etcd.io/raft/v3/raftpb"

const (
	// etcdStep is how many bytes of entries lie between two compactions.
	etcdStep = 2 << 20
	// etcdKept is how many steps a follower keeps at least. The leader keeps what some member lacks.
	etcdKept = 2
)

// etcdMarks says up to which entry a log is compacted. It counts bytes, so that the files of the log suffice
// for entries of any size.
type etcdMarks struct {
	step    int
	bytes   int      // Applied since the last mark.
	indexes []uint64 // Of the applied entries that have ended a step, and are not compacted.
}

// add takes the next applied entry.
func (m *etcdMarks) add(e *raftpb.Entry) {
	if m.bytes += etcdEntryHeader + len(e.Data); m.bytes >= m.step {
		m.bytes, m.indexes = 0, append(m.indexes, e.Index)
	}
}

// due returns the index up to which to compact now, or 0. Common returns the last index that all members
// have. Only a leader is asked for it.
func (m *etcdMarks) due(leads bool, common func() uint64) (upTo uint64) {
	count := len(m.indexes) - etcdKept
	if leads && len(m.indexes) > 0 {
		count = len(m.indexes)
		for all := common(); count > 0 && m.indexes[count-1] > all; {
			count--
		}
	}
	if count <= 0 {
		return 0
	}
	upTo, m.indexes = m.indexes[count-1], m.indexes[count:]
	return upTo
}
