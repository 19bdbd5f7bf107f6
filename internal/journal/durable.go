package journal

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/history/journals"
	files "paxon/internal/durable"
	"paxon/machine"
)

const (
	// fileName is the only file of the Durable machine. Each line is a write as JSON.
	fileName = "writes-1.ndjson"
	// durablePadding makes a transfer take two chunks. In memory it would make images rare.
	durablePadding = 1 << 20
)

// Dir is the directory of the Durable machine, beside the storage of its process.
func Dir(storage string) string { return storage + ".journal" }

// durable is the machine with a copy of its entries in a file. Its latest writes wait in a buffer, so that a
// kill takes them.
type durable struct {
	memory
	dir  string
	mark []byte // That of the last write.

	mu     sync.Mutex // Sync may run beside ApplyAll.
	file   *os.File
	buffer *bufio.Writer
}

// write replaces the entries from an index on, and the mark.
type write struct {
	From    int
	Entries []journals.Entry
	Mark    []byte
}

var _ machine.Durable = (*durable)(nil)

func (d *durable) Open() (mark []byte, err error) {
	if earlier, _ := filepath.Glob(filepath.Join(d.dir, "MANIFEST-*")); earlier != nil {
		return nil, fmt.Errorf("%s has the database of an earlier release: expected %s: run that release, "+
			"or begin a new round", d.dir, fileName)
	}
	if err := files.MakeDir(vfs.Default, d.dir); err != nil {
		return nil, err
	}
	d.file, err = os.OpenFile(filepath.Join(d.dir, fileName), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return nil, err
	}
	d.buffer = bufio.NewWriter(d.file)
	if d.mark, err = d.load(); err != nil {
		return nil, err
	}
	return bytes.Clone(d.mark), files.SyncDir(vfs.Default, d.dir)
}

// load reads all whole lines, and cuts off a last one that a crash has torn.
func (d *durable) load() (mark []byte, err error) {
	var entries []journals.Entry
	var end int64
	for lines := bufio.NewReader(d.file); ; {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, err
		}
		var w write
		if json.Unmarshal(line, &w) != nil || w.From < 0 || w.From > len(entries) {
			return nil, fmt.Errorf("%s is damaged at byte %d: expected a write", d.file.Name(), end)
		}
		entries, mark, end = append(entries[:w.From], w.Entries...), w.Mark, end+int64(len(line))
	}
	for _, e := range entries {
		d.add(e)
	}
	return mark, d.file.Truncate(end)
}

func (d *durable) ApplyAll(b *machine.Batch) {
	from := len(d.entries)
	for b.Next() {
		b.Return(d.Apply(b.Command()))
	}
	if err := d.store(write{From: from, Entries: d.entries[from:], Mark: b.Mark()}); err != nil {
		panic(err)
	}
}

// Restore takes two writes. A crash between them leaves an old mark without its entries.
func (d *durable) Restore(r io.Reader) error {
	if err := errors.Join(d.store(write{Mark: d.mark}), d.Sync()); err != nil {
		return err
	}
	if err := d.memory.Restore(r); err != nil {
		return err
	}
	return d.store(write{Entries: d.entries})
}

// store adds a line, which counts as a whole or not at all.
func (d *durable) store(w write) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.mark = bytes.Clone(w.Mark)
	return json.NewEncoder(d.buffer).Encode(w)
}

func (d *durable) Sync() error {
	if err := d.flush(); err != nil {
		return err
	}
	return d.file.Sync()
}

func (d *durable) flush() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.buffer.Flush()
}

func (d *durable) Close() error {
	if d.file == nil {
		return nil
	}
	return errors.Join(d.flush(), d.file.Close())
}
