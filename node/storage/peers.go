package storage

import (
	"errors"
	"maps"
	"os"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/process"
)

// peers has the directories that the other processes had when they were first seen.
type peers struct {
	fs   vfs.FS
	path string

	writing chan struct{}                         // A lock, as in starts.
	known   atomic.Pointer[map[process.ID]string] // Is replaced, never changed.
}

// peersFile is the content of peers.json.
type peersFile struct {
	Directories map[process.ID]string `json:"directories"`
	Checksum    string                `json:"checksum"` // Of this file without it.
}

// peersRemedy says what to do about a damaged file.
const peersRemedy = "if each peer still has its own directory or stays down, remove the file: it is " +
	"written again when the peers are seen next; until then, a peer that has lost its directory is taken " +
	"for a new one"

// openPeers reads the file at path. There is none before the first peer was seen.
func openPeers(fs vfs.FS, path string) (*peers, error) {
	var f peersFile
	err := readSummed(fs, path, &f, &f.Checksum)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, withRemedy(err, peersRemedy)
	}
	p := &peers{fs: fs, path: path, writing: make(chan struct{}, 1)}
	p.known.Store(&f.Directories)
	return p, nil
}

// directory returns the directory that a process had when it was first seen, "" if it was never seen.
func (p *peers) directory(id process.ID) string { return (*p.known.Load())[id] }

// recognize does what Storage.Recognize says.
func (p *peers) recognize(id process.ID, directory string) (first string, err error) {
	p.writing <- struct{}{}
	defer func() { <-p.writing }()
	if known := p.directory(id); known != "" {
		return known, nil
	}
	all := map[process.ID]string{}
	maps.Copy(all, *p.known.Load())
	all[id] = directory
	f := peersFile{Directories: all}
	if err := writeSummed(p.fs, p.path, &f, &f.Checksum); err != nil {
		return "", err
	}
	p.known.Store(&all)
	return directory, nil
}

// Directory returns the random name of this directory. Only copies of it have the same. It is durable.
func (s *Storage) Directory() string { return s.directory }

// Recognize returns the directory that a peer had when it was first seen. If that is now, it is the given
// one, and is durable when Recognize returns. Recognize is safe for concurrent use.
func (s *Storage) Recognize(p process.ID, directory string) (first string, err error) {
	first, err = s.peers.recognize(p, directory)
	return first, s.failOn(err)
}
