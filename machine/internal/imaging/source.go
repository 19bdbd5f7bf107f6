package imaging

import (
	"bufio"
	"io"
)

// source is the reader of an image. No decoder reads ahead in it, so another image can follow.
type source interface {
	io.Reader
	io.ByteScanner
}

func sourceOf(r io.Reader) source {
	if s, is := r.(source); is {
		return s
	}
	return &scanner{from: r}
}

// scanner takes no more bytes from a reader than it is asked for.
type scanner struct {
	from           io.Reader
	last           [1]byte
	hasLast, again bool
}

func (s *scanner) Read(p []byte) (int, error) {
	s.hasLast = false
	if !s.again || len(p) == 0 {
		return s.from.Read(p)
	}
	s.again = false
	return copy(p, s.last[:]), nil
}

func (s *scanner) ReadByte() (byte, error) {
	var err error
	if !s.again {
		_, err = io.ReadFull(s.from, s.last[:])
	}
	s.hasLast, s.again = err == nil, false
	return s.last[0], err
}

func (s *scanner) UnreadByte() error {
	if !s.hasLast {
		return bufio.ErrInvalidUnreadByte
	}
	s.hasLast, s.again = false, true
	return nil
}

// mayBeGob reports whether the next byte is one with which no image begins.
func mayBeGob(r source) bool {
	first, err := r.ReadByte()
	return err == nil && r.UnreadByte() == nil && first != 0
}
