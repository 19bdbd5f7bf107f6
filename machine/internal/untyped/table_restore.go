package untyped

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"reflect"
	"testing/iotest"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/vmihailenco/msgpack/v5/msgpcode"
)

// restoreTable reads an image into a map that is empty or can be set. Errors call the map by the name. Blank,
// unless it is nil, prepares each value before it is decoded.
func (f *fit) restoreTable(m reflect.Value, name string, blank func(reflect.Value)) error {
	const inNotes = "machine: the time zones and other notes in the snapshot of a %s: %w"
	place, entries, err := readHead(f.source)
	if err != nil {
		return err
	}
	var notes []byte
	if place == notesCarried {
		if notes, entries, err = readCarriers(f.source, m.Type().Key(), entries); err != nil {
			return fmt.Errorf(inNotes, name, err)
		}
	}
	keys := reflect.New(reflect.SliceOf(m.Type().Key())).Elem()
	key, value, times := reflect.New(m.Type().Key()).Elem(), reflect.New(m.Type().Elem()).Elem(), newZones()
	times.toUTC = true
	if m.CanSet() { // A damaged number must not take all memory.
		m.Set(reflect.MakeMapWithSize(m.Type(), min(max(0, entries), 1<<16)))
	}
	for i := range entries {
		if err := f.entry(key, value, blank); err != nil {
			return fmt.Errorf("machine: entry %d of %d in the snapshot of a %s: %w", i+1, entries, name, err)
		}
		times.forget()
		times.align(reflect.Value{}, value)
		m.SetMapIndex(key, value)
		if place == notesCarried || place == notesInTrailer {
			keys.Grow(1)
			keys.SetLen(i + 1)
			keys.Index(i).Set(key)
		}
	}
	if place == notesInTrailer {
		notes, err = readTrailer(f.source)
	}
	if keys.Len() > 0 && err == nil {
		err = f.restoreNotes(m, keys, notes)
	}
	if err != nil {
		return fmt.Errorf(inNotes, name, err)
	}
	return nil
}

// entry decodes a key and its value.
func (f *fit) entry(key, value reflect.Value, blank func(reflect.Value)) error {
	key.SetZero()
	value.SetZero()
	if blank != nil {
		blank(value)
	}
	if err := f.decode(key, "the key"); err != nil {
		return err
	}
	return f.decode(value, "the value")
}

// readHead returns the code that tells the place of the notes, and the number of entries.
func readHead(r source) (place byte, entries int, err error) {
	d := msgpack.NewDecoder(r)
	var format int
	if _, err = d.DecodeInt(); err == nil {
		place, err = d.PeekCode()
	}
	if msgpcode.IsString(place) {
		return 0, 0, errors.New("machine: the snapshot is of StructImage: expected one of MapImage: " +
			"read it by RestoreStruct")
	}
	if err == nil {
		err = d.DecodeMulti(&format, &entries)
	}
	if err != nil {
		return 0, 0, fmt.Errorf("machine: the beginning of a map's snapshot: %w", err)
	}
	if format != mapFormat {
		return 0, 0, fmt.Errorf("machine: a map's snapshot has format %d: expected 1 or 2: run the build "+
			"that has written it", format)
	}
	return place, entries, nil
}

// skipTable reads an image without carriers, and drops it.
func skipTable(r source) error {
	place, entries, err := readHead(r)
	d := msgpack.NewDecoder(r)
	for left := 2 * entries; left > 0 && err == nil; left-- {
		err = d.Skip()
	}
	if place == notesInTrailer && err == nil {
		_, err = readTrailer(r)
	}
	return err
}

// Source is the reader of an image. No decoder reads ahead in it, so another image can follow.
type Source interface {
	io.Reader
	io.ByteScanner
}

type source = Source

// SourceOf makes a Source of any reader.
func SourceOf(r io.Reader) Source {
	if s, is := r.(source); is {
		return s
	}
	return scanner{bufio.NewReader(iotest.OneByteReader(r)), r}
}

// scanner takes single bytes from a buffer that never runs ahead, and all others straight from the reader.
type scanner struct {
	*bufio.Reader
	from io.Reader
}

func (s scanner) Read(p []byte) (int, error) {
	if s.Buffered() > 0 {
		return s.Reader.Read(p)
	}
	return s.from.Read(p)
}

// mayBeGob reports whether the next byte is one with which no image begins.
func mayBeGob(r source) bool {
	first, err := r.ReadByte()
	return err == nil && r.UnreadByte() == nil && first != 0
}

// recorder keeps the bytes that a decoder takes.
type recorder struct {
	source
	taken []byte
}

func (r *recorder) Read(p []byte) (int, error) {
	n, err := r.source.Read(p)
	r.taken = append(r.taken, p[:n]...)
	return n, err
}

func (r *recorder) ReadByte() (byte, error) {
	b, err := r.source.ReadByte()
	if err == nil {
		r.taken = append(r.taken, b)
	}
	return b, err
}

func (r *recorder) UnreadByte() error {
	r.taken = r.taken[:max(0, len(r.taken)-1)]
	return r.source.UnreadByte()
}
