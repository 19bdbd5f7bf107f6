package whole

import (
	"bufio"
	"fmt"
	"io"
)

// reader fills each slice unless from ends. It is an io.ByteScanner, so decoders such as that of encoding/gob
// do not read ahead.
type reader struct {
	from     io.Reader // Unbuffered until a ReadByte, so that a slow Restore learns of Close at once.
	buffered *bufio.Reader
}

func (r *reader) Read(p []byte) (int, error) {
	n, err := io.ReadFull(r.from, p)
	if n > 0 && err == io.ErrUnexpectedEOF { // Only that of ReadFull is meant.
		err = nil
	}
	return n, err
}

func (r *reader) ReadByte() (byte, error) {
	r.from = r.buffered
	return r.buffered.ReadByte()
}

func (r *reader) UnreadByte() error { return r.buffered.UnreadByte() }

// trailerBytes is how much of an image Restore may leave unread. A reader of tar may stop 1,535 bytes before
// the end, and one of gzip before the checksum.
const trailerBytes = 2 << 10

// Restore calls that method of a machine with a reader of an image, and fails if it leaves more than a
// trailer. An image tells what is left of it by a method Left() int64 or Len() int.
func Restore(restore func(io.Reader) error, image io.Reader) error {
	r := &reader{image, bufio.NewReader(image)}
	if err := restore(r); err != nil {
		return err
	}
	unread := int64(r.buffered.Buffered())
	switch image := image.(type) {
	case interface{ Left() int64 }:
		unread += image.Left()
	case interface{ Len() int }:
		unread += int64(image.Len())
	}
	if unread <= trailerBytes {
		return nil
	}
	return fmt.Errorf("it has returned nil with %d bytes of the snapshot unread: let it return each error, "+
		"such as that of Scanner.Err, and correct the cause; to skip a section, read it into io.Discard; "+
		"the snapshot is intact", unread)
}
