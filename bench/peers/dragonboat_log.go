package main

import (
	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/raftio"
	"github.com/lni/dragonboat/v4/raftpb"
)

// dragonboatLogs wraps each log of a factory in a dragonboatLog.
type dragonboatLogs struct{ config.LogDBFactory }

// Create implements config.LogDBFactory.
func (f dragonboatLogs) Create(
	c config.NodeHostConfig, busy config.LogDBCallback, dirs, walDirs []string,
) (raftio.ILogDB, error) {
	db, err := f.LogDBFactory.Create(c, busy, dirs, walDirs)
	if err != nil {
		return nil, err
	}
	return &dragonboatLog{ILogDB: db}, nil
}

// dragonboatLog spares tan more than half of its fsyncs. An update has an empty state if term, vote and
// commit index have not changed. Tan takes that for a change of the term, and likewise the next state that is
// not empty. The log is for one replica, which one goroutine saves.
type dragonboatLog struct {
	raftio.ILogDB
	state   raftpb.State // The latest.
	updates []raftpb.Update
}

// SaveRaftState implements raftio.ILogDB. It gives each update the latest state.
func (l *dragonboatLog) SaveRaftState(updates []raftpb.Update, worker uint64) error {
	l.updates = append(l.updates[:0], updates...)
	defer clear(l.updates)
	for i := range l.updates {
		u := &l.updates[i]
		if !raftpb.IsEmptyState(u.State) {
			l.state = u.State
		}
		u.State = l.state
	}
	return l.ILogDB.SaveRaftState(l.updates, worker)
}
