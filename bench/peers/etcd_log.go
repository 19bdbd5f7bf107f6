package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"
	"go.etcd.io/raft/v3/raftpb"

	"paxon/node/storage"
)

const (
	etcdSegment = 32 << 20 // How long a file of the log is.
	// etcdFiles is how many files are made before the load. As long as the log is compacted, none is made
	// during it.
	etcdFiles = 3
)

// etcdLog is a write-ahead log. Its files are filled with zeros before they are written, and used again
// once all their entries are compacted. So an fsync has no metadata to write. Only one goroutine uses the
// log.
//
//	record = checksum of what follows (4) · length of what follows (4) · number of the file (8) ·
//	         term, vote and commit (8 each) · index of the first entry (8) · entries
type etcdLog struct {
	dir   string
	force bool
	// keeps says that no file is used again. After the first one, files are made as Paxon's under load.
	keeps bool

	file   vfs.File
	number uint64 // Of files begun.
	made   int    // Files.
	offset int64
	last   uint64 // The highest index in the file.
	older  []etcdFile
	spare  chan etcdSpare // Holds a file that is being made, nil if none is.
	buf    []byte

	state  raftpb.HardState // The latest. The next record has it.
	fsyncs int
}

// etcdFile is a file that is full.
type etcdFile struct {
	file vfs.File
	last uint64 // The highest index in it.
}

type etcdSpare struct {
	file vfs.File
	err  error
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli) //nolint:gochecknoglobals // A constant.

func openEtcdLog(dir string, force bool) (*etcdLog, error) {
	return (&etcdLog{dir: dir, force: force}).open(etcdFiles)
}

// open makes the first files.
func (l *etcdLog) open(files int) (*etcdLog, error) {
	if err := os.MkdirAll(l.dir, 0o700); err != nil {
		return nil, err
	}
	for range files {
		if err := l.begin(0); err != nil {
			return nil, errors.Join(err, l.close())
		}
	}
	return l, nil
}

// begin goes on in another file: the oldest, if all in it is compacted, or a new one.
func (l *etcdLog) begin(compacted uint64) error {
	if l.file != nil {
		l.older = append(l.older, etcdFile{l.file, l.last})
	}
	l.number++
	l.offset = 0
	if l.reusable(compacted) {
		l.file = l.older[0].file
		l.older = l.older[1:]
		return nil
	}
	l.prepare()
	made := <-l.spare
	l.spare, l.file = nil, made.file
	return made.err
}

// reusable says whether all that is in the oldest file is compacted.
func (l *etcdLog) reusable(compacted uint64) bool {
	return !l.keeps && len(l.older) > 0 && l.older[0].last < compacted
}

// prepare begins to make a file if none is being made.
func (l *etcdLog) prepare() {
	if l.spare != nil {
		return
	}
	made := make(chan etcdSpare, 1)
	l.spare = made
	l.made++
	path := filepath.Join(l.dir, fmt.Sprintf("%06d.wal", l.made))
	create := zeroFile
	switch {
	case l.keeps && !l.force:
		create = emptyFile
	case l.keeps && l.made > 1:
		create = storage.Allocate
	}
	go func() {
		f, err := create(vfs.Default, path, etcdSegment)
		made <- etcdSpare{f, err}
	}()
}

// needs says whether messages have something that must be durable. As in raft.MustSync, a new commit index
// alone need not be: a member learns it again after a restart.
func (l *etcdLog) needs(messages []raftpb.Message) bool {
	return slices.ContainsFunc(messages, func(m raftpb.Message) bool {
		return len(m.Entries) > 0 || m.Term != 0 && (m.Term != l.state.Term || m.Vote != l.state.Vote)
	})
}

// write makes the entries and states of messages durable, with one write and one fsync. A commit index alone
// waits for the next record. Entries below compacted are not needed any more.
func (l *etcdLog) write(messages []raftpb.Message, compacted uint64) error {
	compacted = max(compacted, 1) // The first entry is 2. So files that were never written are free.
	if l.offset > 0 && l.offset+recordBytes(messages) > etcdSegment {
		if err := l.begin(compacted); err != nil {
			return err
		}
	}
	l.buf = l.buf[:0]
	for i := range messages {
		m, needed := &messages[i], l.needs(messages[i:i+1])
		if m.Term != 0 {
			l.state = raftpb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}
		}
		if needed {
			l.record(m.Entries)
		}
	}
	if len(l.buf) == 0 {
		return nil
	}
	if _, err := l.file.WriteAt(l.buf, l.offset); err != nil {
		return err
	}
	if l.offset += int64(len(l.buf)); l.offset > etcdSegment/2 && !l.reusable(compacted) {
		l.prepare()
	}
	if !l.force {
		return nil
	}
	l.fsyncs++
	return l.file.SyncData()
}

// etcdRecordHeader is how long a record without entries is.
const etcdRecordHeader = 4 + 4 + 5*8

// recordBytes is how much messages take in the log, at most.
func recordBytes(messages []raftpb.Message) int64 {
	n := int64(0)
	for i := range messages {
		n += etcdRecordHeader
		for _, e := range messages[i].Entries {
			n += etcdEntryHeader + int64(len(e.Data))
		}
	}
	return n
}

// record adds a record to what is written next.
func (l *etcdLog) record(entries []raftpb.Entry) {
	le := binary.LittleEndian
	at := len(l.buf)
	l.buf = append(l.buf, make([]byte, 8)...)
	first := uint64(0)
	if len(entries) > 0 {
		first = entries[0].Index
		l.last = entries[len(entries)-1].Index
	}
	for _, n := range [...]uint64{l.number, l.state.Term, l.state.Vote, l.state.Commit, first} {
		l.buf = le.AppendUint64(l.buf, n)
	}
	for i := range entries {
		l.buf = appendEntry(l.buf, &entries[i])
	}
	body := l.buf[at+8:]
	le.PutUint32(l.buf[at:], crc32.Checksum(body, castagnoli))
	le.PutUint32(l.buf[at+4:], uint32(len(body)))
}

func (l *etcdLog) close() error {
	var err error
	if l.spare != nil {
		made := <-l.spare
		l.older = append(l.older, etcdFile{file: made.file})
		err = made.err
	}
	if l.file != nil {
		err = errors.Join(err, l.file.Close())
	}
	for _, f := range l.older {
		if f.file != nil {
			err = errors.Join(err, f.file.Close())
		}
	}
	return err
}

// emptyFile makes a file that grows as it is written, like those of Paxon's defaults without fsync.
func emptyFile(fs vfs.FS, path string, _ int64) (vfs.File, error) {
	return fs.Create(path, vfs.WriteCategoryUnspecified)
}

// zeroFile makes a file as Paxon's log overwrites them. Its zeros are forced even where nothing else is, or
// they are written behind the back of the load.
func zeroFile(fs vfs.FS, path string, size int64) (vfs.File, error) {
	if err := storage.Fill(fs, path, size); err != nil {
		return nil, err
	}
	return fs.OpenReadWrite(path, vfs.WriteCategoryUnspecified)
}
