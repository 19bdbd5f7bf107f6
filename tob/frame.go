package tob

import (
	"math"

	"paxon/process"
	"paxon/register"
)

// A frame is a run of messages as bytes: a MessagePack array, with each number in its shortest form. It
// is made where the messages are broadcast, and copied as it is from then on. ExampleAppendRun prints
// these two, both of client p1.2.0.17:
//
//	             "hi" with sequence 5      "a" and "bc" with sequences 6 and 7
//	array        96            of 6        97            of 7
//	process      01                        01
//	incarnation  02                        02
//	number       00                        00
//	born         11                        11
//	sequence     05                        06            of the first message
//	count                                  02            messages
//	payloads     c4 02 68 69   "hi"        c4 07         a binary of 7 bytes, with one for each payload:
//	                                       c4 01 61      "a"
//	                                       c4 02 62 63   "bc"

// The most bytes that a frame needs besides its payloads.
const (
	frameHeader   = 1 + 5 + 4*9       // In every frame: the array, the client and the sequence.
	runHeader     = 9 + payloadHeader // With several messages: their count, and the binary around them.
	payloadHeader = 5                 // For each payload: its length.
)

// AppendFrame appends the frame of m.
func AppendFrame(b []byte, m Broadcast) []byte {
	return AppendRun(b, m.Client, m.Sequence, [][]byte{m.Payload})
}

// AppendRun appends the frame of at least one message of a client. Sequence is that of the first
// message, and grows by 1 from each to the next.
func AppendRun(b []byte, c Client, sequence uint64, payloads [][]byte) []byte {
	b = appendNumbers(b, c, sequence, uint64(len(payloads)))
	if len(payloads) > 1 {
		b = appendBinHeader(b, packedSize(payloads))
	}
	return appendPayloads(b, payloads...)
}

// appendPayloads appends a binary for each payload.
func appendPayloads(b []byte, payloads ...[]byte) []byte {
	for _, p := range payloads {
		b = append(appendBinHeader(b, len(p)), p...)
	}
	return b
}

// packedSize is how many bytes payloads take as binaries.
func packedSize(payloads [][]byte) int {
	size := 0
	for _, p := range payloads {
		size += binHeaderSize(len(p)) + len(p)
	}
	return size
}

// appendNumbers appends the part of a frame before its payloads.
func appendNumbers(b []byte, c Client, sequence, count uint64) []byte {
	if count == 1 {
		b = append(b, packFixArray6)
	} else {
		b = append(b, packFixArray7)
	}
	b = appendName(b, c, sequence)
	if count > 1 {
		b = appendUint(b, count)
	}
	return b
}

// appendName appends the numbers that identify a message.
func appendName(b []byte, c Client, sequence uint64) []byte {
	b = appendUint(b, uint64(c.Process))
	b = appendUint(b, uint64(c.Incarnation))
	b = appendUint(b, c.Number)
	b = appendUint(b, uint64(c.Born))
	return appendUint(b, sequence)
}

// run is one or more messages of one client, with consecutive sequences, and their frame.
type run struct {
	client   Client
	first    uint64 // The sequence of the first message.
	count    uint64 // The number of messages, at least 1.
	payloads []byte // A binary for each payload, one behind the other.
	frame    []byte
	signed   uint8 // The bytes of the signature at the end of the frame, 0 without one (signed.go).
}

// last is the sequence of the last message.
func (r *run) last() uint64 { return r.first + r.count - 1 }

// tail is the run without the messages before sequence, which is that of one of its messages. It has a
// frame of its own.
func (r *run) tail(sequence uint64) run {
	payloads := r.payloads
	for range sequence - r.first {
		_, n := parseBin(payloads)
		payloads = payloads[n:]
	}
	rest := run{client: r.client, first: sequence, count: r.last() - sequence + 1, payloads: payloads}
	rest.frame = rest.append(nil)
	return rest
}

// append appends the frame of the run, made anew from its other fields. It has no signature.
func (r *run) append(b []byte) []byte {
	b = appendNumbers(b, r.client, r.first, r.count)
	if r.count > 1 {
		b = appendBinHeader(b, len(r.payloads))
	}
	return append(b, r.payloads...)
}

// FrameError says why bytes are not a message frame.
type FrameError struct{ Want string }

func (e *FrameError) Error() string { return "not a message frame: expected " + e.Want }

const wantPayload = "a payload that ends within the frame"

// ParseFrame reads the frame that b begins with, which must be that of a single message, and returns
// its length. The payload aliases b. The error is a *FrameError.
func ParseFrame(b []byte) (m Broadcast, length int, err error) {
	if len(b) > 0 && (b[0] == packFixArray7 || b[0] == packFixArray8) {
		return Broadcast{}, 0, &FrameError{"an array of 6"}
	}
	r, err := parseRun(b)
	if err != nil {
		return Broadcast{}, 0, err
	}
	payload, _ := parseBin(r.payloads)
	return Broadcast{r.client, r.first, payload}, len(r.frame), nil
}

// parseRun reads the run that b begins with, and does not look into its payloads. The run aliases b.
// The error is a *FrameError.
func parseRun(b []byte) (r run, err error) {
	sequence, err := r.parseClient(b)
	if err == nil {
		err = r.parseMessages(b, sequence)
	}
	if err != nil {
		return run{}, err
	}
	return r, nil
}

// parseClient reads the client of the frame that b begins with, and returns the index in b of the
// sequence, which follows it.
func (r *run) parseClient(b []byte) (sequence int, err error) {
	if len(b) == 0 || b[0] < packFixArray6 || b[0] > packFixArray8 {
		return 0, &FrameError{"an array of 6, 7 or 8"}
	}
	at := 1
	var numbers [4]uint64
	for i := range numbers {
		v, n := parseUint(b[at:])
		if n == 0 {
			return 0, &FrameError{"an unsigned integer"}
		}
		numbers[i], at = v, at+n
	}
	if numbers[0] > math.MaxUint32 {
		return 0, &FrameError{"a process of at most 32 bits"}
	}
	r.client = Client{
		process.ID(numbers[0]), process.Incarnation(numbers[1]), numbers[2],
		register.Instance(numbers[3]),
	}
	return at, nil
}

// parseMessages reads the rest of the frame that b begins with, from the index of its sequence on.
func (r *run) parseMessages(b []byte, sequence int) error {
	first, n := parseUint(b[sequence:])
	if n == 0 {
		return &FrameError{"an unsigned integer"}
	}
	r.first, r.count, r.signed = first, 1, 0
	at := sequence + n
	if b[0] == packFixArray8 {
		return r.parseSigned(b, at)
	}
	if b[0] == packFixArray7 {
		if r.count, n = parseUint(b[at:]); n == 0 || r.count < 2 || first+r.count < first {
			return &FrameError{"a number of messages, at least 2"}
		}
		at += n
	}
	payload, n := parseBin(b[at:])
	if n == 0 {
		return &FrameError{wantPayload}
	}
	end := at + n
	r.payloads, r.frame = b[at:end:end], b[:end:end]
	if b[0] == packFixArray7 {
		r.payloads = payload
	}
	return nil
}

// parseSigned reads the rest of the signed frame that b begins with, from the index of its count on.
func (r *run) parseSigned(b []byte, at int) error {
	var n int
	if r.count, n = parseUint(b[at:]); r.count == 0 || r.first+r.count < r.first {
		return &FrameError{"a number of messages, at least 1"}
	}
	at += n
	if r.payloads, n = parseBin(b[at:]); n == 0 {
		return &FrameError{wantPayload}
	}
	at += n
	if _, n = parseBin(b[at:]); n == 0 || n > signatureBytes {
		return &FrameError{"a signature that ends within the frame"}
	}
	r.frame, r.signed = b[:at+n:at+n], uint8(n)
	return nil
}

// complete reports whether there is a payload for each message, and nothing else.
func (r *run) complete() bool {
	rest := r.payloads
	for range r.count {
		_, n := parseBin(rest)
		if n == 0 {
			return false
		}
		rest = rest[n:]
	}
	return len(rest) == 0
}
