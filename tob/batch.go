package tob

import (
	"bytes"
	"fmt"
	"iter"

	"paxon/register"
)

// A batch is the value that consensus decides in an instance: frames, one behind the other, or a no-op.
// It may also be a configuration (configuration_bytes.go).
// These are two runs, of message 5 and of messages 6 and 7 (frame.go has them byte by byte):
//
//	0                             10                                             26
//	├─────────────────────────────┼──────────────────────────────────────────────┤
//	96 01 02 00 11 05 c4 02 68 69 97 01 02 00 11 06 02 c4 07 c4 01 61 c4 02 62 63
//	"hi"                          "a" and "bc"
//
// If instance 9 decides this batch and no message is a duplicate, their positions are 9/0, 9/1 and 9/2.

// Noop is the batch for an instance that must be decided though no message waits: the MessagePack nil. It
// is not empty, because an empty value is ⊥.
func Noop() register.Value { return register.Value{packNil} }

// Unpack iterates over the messages of a batch in order. It panics on bytes that are not Valid.
// The broadcast delivers no such bytes.
func Unpack(batch register.Value) iter.Seq[Broadcast] {
	return func(yield func(Broadcast) bool) {
		for s := Scan(batch); s.Next(); {
			if !yield(s.Message()) {
				return
			}
		}
	}
}

// Scanner goes through the messages of a batch, as Unpack does, without allocating memory. The zero
// Scanner is at its end. Next only changes numbers within the Scanner, which costs the garbage
// collector nothing.
type Scanner struct {
	runs     runScanner
	left     uint64 // The messages that follow in the current run.
	sequence uint64 // The sequence of the current message.
	from, to int    // Its payload is runs.run.payloads[from:to].
}

// Scan begins before the first message of a batch.
func Scan(batch register.Value) Scanner { return Scanner{runs: scanRuns(batch)} }

// Next goes on to the next message, and reports whether there is one.
func (s *Scanner) Next() bool {
	if s.left == 0 && !s.nextRun() {
		return false
	}
	payload, n := parseBin(s.runs.run.payloads[s.to:])
	if n == 0 {
		s.runs.damaged(&FrameError{wantPayload})
	}
	s.to += n
	s.from = s.to - len(payload)
	s.left--
	s.sequence++
	return true
}

// nextRun goes on to the next run, and reports whether there is one.
func (s *Scanner) nextRun() bool {
	if !s.runs.next() {
		return false
	}
	s.left, s.sequence, s.to = s.runs.run.count, s.runs.run.first-1, 0
	return true
}

// Message is the current message. Its payload aliases the batch.
func (s *Scanner) Message() Broadcast {
	return Broadcast{s.runs.run.client, s.sequence, s.Payload()}
}

// Payload is the payload of the current message. It aliases the batch.
func (s *Scanner) Payload() []byte { return s.runs.run.payloads[s.from:s.to:s.to] }

// runScanner goes through the runs of a batch, and does not look into their payloads.
type runScanner struct {
	run run // The current run, after next.

	size int    // The length of the batch.
	rest []byte // The frames that follow.
	// sameClient is the last frame up to its sequence. Frames of one client often follow each other.
	// They all begin with these bytes, and the client need not be read again.
	sameClient []byte
}

func scanRuns(batch register.Value) runScanner {
	if len(batch) == 1 && batch[0] == packNil || IsEdit(batch) {
		return runScanner{}
	}
	return runScanner{size: len(batch), rest: batch}
}

// next goes on to the next run, and reports whether there is one.
func (s *runScanner) next() bool {
	if len(s.rest) == 0 {
		return false
	}
	if err := s.parse(); err != nil {
		s.damaged(err)
	}
	s.rest = s.rest[len(s.run.frame):]
	return true
}

// parse is parseRun of what is left, and skips a client that it has just read.
func (s *runScanner) parse() error {
	if len(s.sameClient) > 0 && bytes.HasPrefix(s.rest, s.sameClient) {
		return s.run.parseMessages(s.rest, len(s.sameClient))
	}
	sequence, err := s.run.parseClient(s.rest)
	if err != nil {
		return err
	}
	s.sameClient = s.rest[:sequence]
	return s.run.parseMessages(s.rest, sequence)
}

func (s *runScanner) damaged(err error) {
	panic(fmt.Sprintf("tob: a batch of %d bytes is damaged %d bytes from its end: %v",
		s.size, len(s.rest), err))
}

// valid reports whether bytes that another process has sent are whole frames, one behind the other.
func valid(frames []byte) bool {
	for s := (runScanner{rest: frames}); len(s.rest) > 0; s.rest = s.rest[len(s.run.frame):] {
		if s.parse() != nil || !s.run.complete() {
			return false
		}
	}
	return true
}

// Describe shows a batch in traces: its payloads in order, or its bytes if it is not a batch.
func Describe(batch register.Value) string {
	if len(batch) == 0 {
		return "[]"
	}
	if len(batch) == 1 && batch[0] == packNil {
		return "no-op"
	}
	if c, ok := ParseConfiguration(batch); ok {
		return c.String()
	}
	if !valid(batch) {
		return batch.String()
	}
	var payloads []register.Value
	for m := range Unpack(batch) {
		payloads = append(payloads, m.Payload)
	}
	return fmt.Sprint(payloads)
}
