package redis

import (
	"bufio"
	"errors"
	"io"
	"math"
)

// request is one command with its arguments, or the error why it cannot be carried out.
type request struct {
	args [][]byte // At least the name of the command, unless err is set.
	err  error    // The answer. The connection continues.
}

// protocolError is an error that ends the connection, in the words of Redis.
type protocolError string

func (e protocolError) Error() string { return "ERR Protocol error: " + string(e) }

// These bounds are part of the protocol, as in Redis. Limits does not change them.
const (
	maxInline = 64 << 10  // Bytes of a line: a command as text, or a length.
	maxBulk   = 512 << 20 // Bytes of an argument. A longer one ends the connection.
	maxCount  = 1 << 20   // Arguments of a command. More end the connection.

	// The same two before a client has given the password.
	strangerBulk  = 16 << 10
	strangerCount = 10
)

// chunk is the most memory that is allocated for an argument before its first byte has arrived.
const chunk = 64 << 10

// reader parses requests. It allocates at most twice the bytes that have arrived, and not what a client
// announces.
type reader struct {
	in     *bufio.Reader
	limits Limits
	// stranger is set until the client has given the password. Its requests must be small.
	stranger bool

	cost   int                    // The memory of the request so far, until the client takes it.
	room   func(coming int) error // Borrows it. An error is the answer to the request.
	within bool                   // A request has begun.
}

// grow adds bytes to the memory of a request, unless that has an error. Without room it gets one. The client
// has announced so many coming bytes more.
func (r *reader) grow(q *request, bytes, coming int) bool {
	if q.err == nil {
		r.cost += bytes
		q.err = r.room(coming)
	}
	if q.err != nil {
		q.args, r.cost = nil, 0
	}
	return q.err == nil
}

// next reads a request. The error ends the connection: it is a protocolError, or the network's.
func (r *reader) next() (request, error) {
	for {
		var q request
		r.cost, r.within = 0, false
		line, err := r.line(&q, protocolError("too big inline request"))
		if err != nil {
			return request{}, err
		}
		if len(line) == 0 || line[0] != '*' {
			if err := r.inline(&q, line); err != nil || q.err != nil || len(q.args) > 0 {
				return q, err
			}
			continue // An empty line is ignored.
		}
		count, ok := parseInt(line[1:])
		if !ok || count > maxCount {
			return request{}, protocolError("invalid multibulk length")
		}
		if r.stranger && count > strangerCount {
			return request{}, protocolError("unauthenticated multibulk length")
		}
		if count > 0 {
			return r.multibulk(int(count))
		}
	}
}

// inline reads a command that came as a line of text.
func (r *reader) inline(q *request, line []byte) (err error) {
	if !r.grow(q, len(line)+words(line)*perArgument, 0) {
		return nil
	}
	if q.args, err = split(line); len(q.args) > r.limits.Arguments {
		*q = request{err: errTooMany(len(q.args), r.limits.Arguments)}
	}
	return err
}

// multibulk reads count arguments. If they are too many or too long it skips the rest.
func (r *reader) multibulk(count int) (request, error) {
	var q request
	if r.within = true; count > r.limits.Arguments {
		q.err = errTooMany(count, r.limits.Arguments)
	}
	left := r.limits.Request
	q.args = make([][]byte, 0, min(count, 32))
	for range count {
		size, err := r.bulkLength(&q)
		if err != nil {
			return request{}, err
		}
		switch {
		case q.err != nil:
		case size > max(r.limits.Value, r.limits.Key):
			q.err = errTooLong("argument", size, max(r.limits.Value, r.limits.Key))
		case size > left:
			q.err = errRequest(r.limits.Request)
		}
		if err := r.argument(&q, size); err != nil {
			return request{}, err
		}
		left -= size
		if _, err := r.in.Discard(2); err != nil { // Like Redis, it does not check that these are a line end.
			return request{}, err
		}
	}
	return q, nil
}

func (r *reader) bulkLength(q *request) (int, error) {
	line, err := r.line(q, protocolError("too big bulk count string"))
	if err != nil {
		return 0, err
	}
	if len(line) == 0 || line[0] != '$' {
		first := byte('\r')
		if len(line) > 0 {
			first = line[0]
		}
		return 0, protocolError("expected '$', got '" + printable([]byte{first}, 1) + "'")
	}
	size, ok := parseInt(line[1:])
	if !ok || size < 0 || size > maxBulk {
		return 0, protocolError("invalid bulk length")
	}
	if r.stranger && size > strangerBulk {
		return 0, protocolError("unauthenticated bulk length")
	}
	return int(size), nil
}

// argument adds size bytes to a request, or skips them once that has an error. It allocates at most twice
// what has arrived, or chunk.
func (r *reader) argument(q *request, size int) error {
	var b []byte
	for more, extra := min(size, chunk), perArgument; r.grow(q, more+extra, size-len(b)-more); extra = 0 {
		before := b
		b = make([]byte, len(before)+more)
		if _, err := io.ReadFull(r.in, b[copy(b, before):]); err != nil {
			return err
		}
		if more = min(size-len(b), len(b)); more == 0 {
			q.args = append(q.args, b)
			return nil
		}
	}
	_, err := r.in.Discard(size - len(b))
	return err
}

// longLine reads the rest of a line that is longer than the buffer. Without room for it, the request gets an
// error, and the result is only its first byte and its end.
func (r *reader) longLine(q *request, part []byte, tooLong error) (line []byte, _ error) {
	r.within = true
	first, size := part[0], 0
	for err := bufio.ErrBufferFull; ; part, err = r.in.ReadSlice('\n') {
		full := errors.Is(err, bufio.ErrBufferFull)
		if size += len(part); size > maxInline || full && size == maxInline {
			return nil, tooLong
		}
		if err != nil && !full {
			return nil, err
		}
		if r.grow(q, len(part), 0) {
			line = append(line, part...)
		} else {
			line = []byte{first, '\n'}
		}
		if !full {
			return line, nil
		}
	}
}

// line returns a line of a request without its line end. The result is valid until the next read.
func (r *reader) line(q *request, tooLong error) ([]byte, error) {
	line, err := r.in.ReadSlice('\n')
	if err != nil && errors.Is(err, bufio.ErrBufferFull) {
		line, err = r.longLine(q, line, tooLong)
	}
	if err != nil {
		return nil, err
	}
	line = line[:len(line)-1]
	if n := len(line); n > 0 && line[n-1] == '\r' {
		line = line[:n-1]
	}
	return line, nil
}

// parseInt parses an integer as Redis does: without a plus sign, leading zeros or spaces.
func parseInt(b []byte) (int64, bool) {
	digits := b
	negative := len(b) > 0 && b[0] == '-'
	if negative {
		digits = b[1:]
	}
	if len(digits) == 0 || len(digits) > 19 || digits[0] == '0' && len(b) > 1 {
		return 0, false
	}
	var n uint64 // 19 digits fit.
	for _, c := range digits {
		if c < '0' || c > '9' {
			return 0, false
		}
		n = n*10 + uint64(c-'0')
	}
	if negative {
		return -int64(n), n <= -math.MinInt64
	}
	return int64(n), n <= math.MaxInt64
}
