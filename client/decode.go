package client

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math"

	"github.com/vmihailenco/msgpack/v5"
)

// reader reads MessagePack values one after the other. After a mistake err is set, and further results are
// meaningless.
type reader struct {
	d      *msgpack.Decoder
	buffer *bufio.Reader // The decoder reads from it, and has none of its own.
	input  *input
	url    string // The URL of the process, for errors.
	marked bool   // Only nil ends the input.
	err    error
}

func newReader(r io.Reader, url string) *reader {
	in := &input{Reader: r}
	buffer := bufio.NewReaderSize(in, bufferBytes)
	return &reader{d: msgpack.NewDecoder(buffer), buffer: buffer, input: in, url: url}
}

// arrived returns the bytes that can be read without waiting. They are valid until the decoder reads.
func (r *reader) arrived() []byte {
	b, _ := r.buffer.Peek(r.buffer.Buffered()) // Buffered bytes cannot fail.
	return b
}

// skip drops so many of the bytes that have arrived.
func (r *reader) skip(n int) { _, _ = r.buffer.Discard(n) }

// input remembers its error, to tell a broken connection from invalid data.
type input struct {
	io.Reader
	ended error
}

func (in *input) Read(p []byte) (int, error) {
	n, err := in.Reader.Read(p)
	in.ended = err
	return n, err
}

// array reads the header of an array of want elements. At the end of the input err is io.EOF.
func (r *reader) array(want int) {
	n, err := r.d.DecodeArrayLen()
	switch {
	case errors.Is(err, io.EOF) && !r.marked:
		r.err = io.EOF
	case err == nil && n < 0:
		r.err, r.marked = io.EOF, true
	case err != nil:
		r.fail(err)
	case n != want:
		r.err = &AnswerError{r.url, fmt.Sprintf("an array of %d", n), fmt.Sprintf("one of %d", want)}
	}
}

func (r *reader) uint64() uint64 { return element(r, r.d.DecodeUint64) }
func (r *reader) string() string { return string(r.sized(maxErrorBytes)) }
func (r *reader) bytes() []byte  { return r.sized(answerBytes) }

// sized reads a binary or a string of at most so many bytes. Its memory grows with the bytes that arrive.
// DecodeBytes of the library would allocate the 4 GiB that five bytes can announce.
func (r *reader) sized(most int) []byte {
	size := element(r, r.d.DecodeBytesLen)
	if size > most {
		r.err = &AnswerError{r.url, fmt.Sprintf("a value of %d bytes", size), fmt.Sprintf("at most %d", most)}
	}
	if r.err != nil || size < 0 {
		return nil
	}
	b := make([]byte, min(size, bufferBytes))
	for read := 0; ; {
		if r.fail(r.d.ReadFull(b[read:])); r.err != nil || len(b) == size {
			return b
		}
		grown := make([]byte, min(size, 4*len(b)))
		read, b = copy(grown, b), grown
	}
}

func (r *reader) uint32() uint32 {
	v := r.uint64()
	if v > math.MaxUint32 && r.err == nil {
		r.err = &AnswerError{r.url, fmt.Sprintf("the number %d", v), "at most 32 bits"}
	}
	return uint32(v)
}

func element[T any](r *reader, decode func() (T, error)) T {
	var none T
	if r.err != nil {
		return none
	}
	v, err := decode()
	r.fail(err)
	return v
}

// fail sets err after an error in the middle of an array. It ignores nil.
func (r *reader) fail(err error) {
	switch {
	case err == nil:
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		r.err = &UnreachableError{r.url, io.ErrUnexpectedEOF}
	case errors.Is(err, r.input.ended):
		r.err = &UnreachableError{r.url, err}
	default:
		r.err = &AnswerError{r.url, "invalid MessagePack: " + err.Error(), "an answer of its API"}
	}
}
