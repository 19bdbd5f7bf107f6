package whole

import (
	"bufio"
	"io"
)

// Reader returns a reader that fills each slice unless from ends. It is an io.ByteScanner, so decoders such
// as that of encoding/gob do not read ahead.
func Reader(from io.Reader) io.Reader { return &reader{from, bufio.NewReader(from)} }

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

// Ahead returns how many bytes a result of Reader has taken from its source, and not yet passed on.
func Ahead(of io.Reader) int {
	r, isWhole := of.(*reader)
	if !isWhole {
		return 0
	}
	return r.buffered.Buffered()
}
