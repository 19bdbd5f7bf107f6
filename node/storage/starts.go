package storage

import (
	"crypto/rand"
	"errors"
	"fmt"
	"iter"
	"maps"
	"os"
	"slices"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/process"
)

const (
	// maxStarts is how many of its own starts a directory can tell from those of a copy.
	maxStarts = 256
	// lotLength is the length of a Lot, in characters of 5 bits.
	lotLength = 13
	// startsFormat is the format of starts.json. Earlier releases write no number. They read this format, and
	// drop its ends, marks and accusers when they write the file.
	startsFormat = 1
)

// Start is one start of a process.
type Start struct {
	Incarnation process.Incarnation `json:"incarnation"`
	// Lot is a random token of that start. A copy of the directory that starts with the same incarnation
	// has another one. It is empty for builds that draw none.
	Lot string `json:"lot,omitempty"`
}

// starts is the file starts.json.
type starts struct {
	fs      vfs.FS
	path    string
	writing chan struct{}              // A lock. A mutex would stop virtual time beside a stalled disk.
	file    atomic.Pointer[startsFile] // Its content. It is replaced, never changed.
	heard   heardMarks
}

// startsFile is the content of starts.json.
type startsFile struct {
	Format int `json:"format,omitempty"`
	// Own has the tokens of the last starts on this directory. Peers has the last start of each other
	// process that this one has talked to.
	Own   map[process.Incarnation]string `json:"own"`
	Peers map[process.ID]Start           `json:"peers"`
	// Strange has starts of this process that were not on this directory. A peer has talked to them.
	Strange []Start `json:"strange,omitempty"`
	// Ends has where the log has ended after each earlier start. Marks has the last mark of each peer.
	Ends  []Mark              `json:"ends,omitempty"`
	Marks map[process.ID]Mark `json:"marks,omitempty"`
	// Accusers have proved this directory outdated, each by a start, or by a mark of that start.
	Accusers map[process.ID]process.Incarnation `json:"accusers,omitempty"`
	Checksum string                             `json:"checksum"` // Of this file without it.
}

// startsRemedy says what to do about a damaged file.
const startsRemedy = "if the process has last run on this very directory, remove the file, which is " +
	"written again; if the directory may be an older copy, replace the process"

// openStarts reads the file at path. Directories of older builds do not have it.
func openStarts(fs vfs.FS, path string) (*starts, error) {
	s := &starts{fs: fs, path: path, writing: make(chan struct{}, 1)}
	var f startsFile
	err := readSummed(fs, path, &f, &f.Checksum)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, withRemedy(err, startsRemedy)
	}
	if f.Format > startsFormat {
		return nil, fmt.Errorf("storage: %s has format %d, expected at most %d: run the build that has "+
			"written it", path, f.Format, startsFormat)
	}
	s.heard.of = map[process.ID]Mark{}
	maps.Copy(s.heard.of, f.Marks)
	s.file.Store(&f)
	return s, nil
}

// change changes a copy of the content, and makes it durable before it returns. It adds the newest marks.
// The caller has locked writing.
func (s *starts) change(by func(*startsFile)) error {
	old := s.file.Load()
	f := startsFile{
		Own: map[process.Incarnation]string{}, Peers: map[process.ID]Start{},
		Strange: slices.Clone(old.Strange), Ends: slices.Clone(old.Ends), Marks: s.heard.all(),
		Accusers: map[process.ID]process.Incarnation{}, Format: startsFormat,
	}
	maps.Copy(f.Accusers, old.Accusers)
	maps.Copy(f.Own, old.Own)
	maps.Copy(f.Peers, old.Peers)
	by(&f)
	if err := writeSummed(s.fs, s.path, &f, &f.Checksum); err != nil {
		return err
	}
	s.file.Store(&f)
	return nil
}

// begin draws the token of a start. It is durable before any other process hears of the start. The start
// has found the log to end at a watermark.
func (s *starts) begin(i process.Incarnation, found watermark) error {
	s.writing <- struct{}{}
	defer func() { <-s.writing }()
	return s.change(func(f *startsFile) {
		f.Own[i] = rand.Text()[:lotLength]
		for _, old := range slices.Sorted(maps.Keys(f.Own))[:max(len(f.Own)-maxStarts, 0)] {
			delete(f.Own, old)
		}
		f.noteEnd(found.in(i - 1))
	})
}

// meet notes a start of another process, unless a later one is known.
func (s *starts) meet(p process.ID, start Start) error {
	known := func() bool {
		last := s.file.Load().Peers[p]
		return last == start || last.Incarnation > start.Incarnation
	}
	if known() { // A new connection must not wait while a slow disk stores marks.
		return nil
	}
	s.writing <- struct{}{}
	defer func() { <-s.writing }()
	if known() {
		return nil
	}
	return s.change(func(f *startsFile) { f.Peers[p] = start })
}

// deny notes that a start was not on this directory. Then that is known even after maxStarts more starts.
func (s *starts) deny(start Start) error {
	s.writing <- struct{}{}
	defer func() { <-s.writing }()
	if slices.Contains(s.file.Load().Strange, start) {
		return nil
	}
	return s.change(func(f *startsFile) { f.Strange = append(f.Strange, start) })
}

// had reports whether a start was on this directory, as far as it can tell. The newest start is now.
func (s *starts) had(start Start, now process.Incarnation) bool {
	f := s.file.Load()
	own := f.Own
	switch lot, known := own[start.Incarnation]; {
	case start.Incarnation > now || slices.Contains(f.Strange, start):
		return false
	case known:
		return start.Lot == "" || start.Lot == lot
	case start.Lot == "" || len(own) == 0:
		return true
	}
	return start.Incarnation < slices.Min(slices.Collect(maps.Keys(own)))
}

// Start returns this start of the process. It is durable.
func (s *Storage) Start() Start {
	return Start{s.incarnation, s.starts.file.Load().Own[s.incarnation]}
}

// Had reports whether a start of this process, which another process has seen, was on this directory. If
// it was not, this directory is an older copy of the one that the process had then, or a later copy is in
// use. Had can tell only for the last 256 starts, and for those that were denied. Earlier ones count as
// its own.
func (s *Storage) Had(seen Start) bool { return s.starts.had(seen, s.incarnation) }

// Deny notes that a start of this process was not on this directory. Had then says so even after many more
// starts. The note is durable when Deny returns. Deny is safe for concurrent use.
func (s *Storage) Deny(seen Start) error { return s.failOn(s.starts.deny(seen)) }

// Seen returns what is known of another process: the directory that it had when it was first seen, and the
// last of its starts that this process has talked to. Both are empty if there was none. Seen does not
// block.
func (s *Storage) Seen(p process.ID) (directory string, last Start) {
	return s.peers.directory(p), s.starts.file.Load().Peers[p]
}

// Directories yields each process of which Seen knows a directory, and that. It is safe for concurrent use.
func (s *Storage) Directories() iter.Seq2[process.ID, string] { return maps.All(*s.peers.known.Load()) }

// Meet notes a start of another process, durably when it returns. It is safe for concurrent use.
func (s *Storage) Meet(p process.ID, start Start) error { return s.failOn(s.starts.meet(p, start)) }
