package main

import (
	"bufio"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"path/filepath"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"
	"go.etcd.io/raft/v3/raftpb"
)

// etcdRead is what one file of a log has.
type etcdRead struct {
	etcdFile
	number  uint64 // 0 if it has no record.
	length  int64
	records []raftpb.Message
}

// reopenEtcdLog reads a log into a storage, and goes on behind its last record. The log must have all
// entries, because the driver has no snapshots.
func reopenEtcdLog(dir string, force bool, into *etcdStorage) (*etcdLog, error) {
	paths, err := filepath.Glob(filepath.Join(dir, "*.wal"))
	if err != nil || len(paths) == 0 {
		return nil, errors.Join(err, fmt.Errorf("no log in %s: expected that of a member that has run", dir))
	}
	l := &etcdLog{dir: dir, force: force, made: len(paths)}
	var files []etcdRead
	for _, path := range paths {
		f, failed := readEtcdFile(path)
		files, err = append(files, f), errors.Join(err, failed)
	}
	slices.SortStableFunc(files, func(a, b etcdRead) int { return cmp.Compare(a.number, b.number) })
	for _, f := range files {
		l.older = append(l.older, f.etcdFile)
		for i := range f.records {
			err = cmp.Or(err, into.restore(&f.records[i]))
		}
	}
	if err != nil {
		return nil, errors.Join(err, l.close())
	}
	l.state = into.state
	newest := files[len(files)-1]
	l.older = l.older[:len(l.older)-1]
	l.file, l.last, l.number, l.offset = newest.file, newest.last, max(1, newest.number), newest.length
	return l, nil
}

// readEtcdFile opens a file, and reads up to its zeros, or up to the records of its previous use.
func readEtcdFile(path string) (f etcdRead, err error) {
	if f.file, err = vfs.Default.OpenReadWrite(path, vfs.WriteCategoryUnspecified); err != nil {
		return f, err
	}
	info, err := f.file.Stat()
	if err != nil {
		return f, err
	}
	le, in := binary.LittleEndian, bufio.NewReader(f.file)
	for {
		body := nextRecord(in, info.Size()-f.length)
		if body == nil || f.number != 0 && le.Uint64(body) != f.number {
			return f, nil
		}
		f.number, f.length = le.Uint64(body), f.length+etcdRecordFrame+int64(len(body))
		m := raftpb.Message{
			Term: le.Uint64(body[8:]), Vote: le.Uint64(body[16:]), Commit: le.Uint64(body[24:]),
		}
		index, rest := le.Uint64(body[32:]), body[etcdRecordHeader-etcdRecordFrame:]
		for ; len(rest) > 0; index++ {
			e := raftpb.Entry{Index: index}
			if rest, err = readEntry(rest, &e); err != nil {
				return f, fmt.Errorf("%s: %w", path, err)
			}
			m.Entries, f.last = append(m.Entries, e), index
		}
		f.records = append(f.records, m)
	}
}

// etcdRecordFrame is the length of the checksum and the length of a record.
const etcdRecordFrame = 4 + 4

// nextRecord returns the next record without its frame, or nil if no whole one follows. The file has so many
// bytes left.
func nextRecord(in io.Reader, left int64) []byte {
	var frame [etcdRecordFrame]byte
	_, err := io.ReadFull(in, frame[:])
	length := binary.LittleEndian.Uint32(frame[4:])
	if err != nil || length < etcdRecordHeader-etcdRecordFrame || int64(length) > left {
		return nil
	}
	body := make([]byte, length)
	if _, err = io.ReadFull(in, body); err != nil ||
		crc32.Checksum(body, castagnoli) != binary.LittleEndian.Uint32(frame[:]) {
		return nil
	}
	return body
}

// restore takes a record of the log.
func (s *etcdStorage) restore(m *raftpb.Message) error {
	last, err := s.LastIndex()
	if err == nil && len(m.Entries) > 0 && m.Entries[0].Index > last+1 {
		err = fmt.Errorf("entry %d after %d in the log: expected all entries",
			m.Entries[0].Index, last)
	}
	if err != nil {
		return err
	}
	s.add(m.Entries)
	if m.Term != 0 {
		s.setState(raftpb.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit})
	}
	return nil
}
