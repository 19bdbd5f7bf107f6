package frame

import (
	"bytes"
	"fmt"
	"iter"

	"paxon/internal/pack"
	"paxon/register"
)

// A batch is the value that consensus decides in an instance: frames, one behind the other, or a no-op.
// It may also be a configuration (package members).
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
func Noop() register.Value { return register.Value{pack.Nil} }

// IsNoop reports whether a batch is Noop.
func IsNoop(batch register.Value) bool { return len(batch) == 1 && batch[0] == pack.Nil }

// IsEdit reports whether a batch holds a configuration. Such a batch has no message.
func IsEdit(batch register.Value) bool { return len(batch) > 0 && batch[0] == pack.Array2 }

// Valid reports whether bytes are a batch, so that Scan does not panic.
func Valid(batch register.Value) bool {
	return IsNoop(batch) || IsEdit(batch) || Whole(batch)
}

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
	runs     RunScanner
	left     uint64 // The messages that follow in the current run.
	sequence uint64 // The sequence of the current message.
	from, to int    // Its payload is runs.Run.Payloads[from:to].
}

// Scan begins before the first message of a batch.
func Scan(batch register.Value) Scanner { return Scanner{runs: ScanRuns(batch)} }

// Next goes on to the next message, and reports whether there is one.
func (s *Scanner) Next() bool {
	if s.left == 0 && !s.nextRun() {
		return false
	}
	payload, n := pack.ParseBin(s.runs.Run.Payloads[s.to:])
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
	if !s.runs.Next() {
		return false
	}
	s.left, s.sequence, s.to = s.runs.Run.Count, s.runs.Run.First-1, 0
	return true
}

// Message is the current message. Its payload aliases the batch.
func (s *Scanner) Message() Broadcast {
	return Broadcast{s.runs.Run.Client, s.sequence, s.Payload()}
}

// Payload is the payload of the current message. It aliases the batch.
func (s *Scanner) Payload() []byte { return s.runs.Run.Payloads[s.from:s.to:s.to] }

// RunScanner goes through the runs of a batch, and does not look into their payloads.
type RunScanner struct {
	Run Run // The current run, after Next.

	size int    // The length of the batch.
	rest []byte // The frames that follow.
	// sameClient is the last frame up to its sequence. Frames of one client often follow each other.
	// They all begin with these bytes, and the client need not be read again.
	sameClient []byte
}

// ScanRuns begins before the first run of a batch.
func ScanRuns(batch register.Value) RunScanner {
	if IsNoop(batch) || IsEdit(batch) {
		return RunScanner{}
	}
	return RunScanner{size: len(batch), rest: batch}
}

// Next goes on to the next run, and reports whether there is one. It panics if the batch is not Valid.
func (s *RunScanner) Next() bool {
	if len(s.rest) == 0 {
		return false
	}
	if err := s.parse(); err != nil {
		s.damaged(err)
	}
	s.rest = s.rest[len(s.Run.Frame):]
	return true
}

// parse is ParseRun of what is left, and skips a client that it has just read.
func (s *RunScanner) parse() error {
	if len(s.sameClient) > 0 && bytes.HasPrefix(s.rest, s.sameClient) {
		return s.Run.parseMessages(s.rest, len(s.sameClient))
	}
	sequence, err := s.Run.parseClient(s.rest)
	if err != nil {
		return err
	}
	s.sameClient = s.rest[:sequence]
	return s.Run.parseMessages(s.rest, sequence)
}

func (s *RunScanner) damaged(err error) {
	panic(fmt.Sprintf("tob: a batch of %d bytes is damaged %d bytes from its end: %v",
		s.size, len(s.rest), err))
}

// Whole reports whether bytes are whole frames, one behind the other. A no-op and a configuration are not.
func Whole(frames []byte) bool {
	for s := (RunScanner{rest: frames}); len(s.rest) > 0; s.rest = s.rest[len(s.Run.Frame):] {
		if s.parse() != nil || !s.Run.Complete() {
			return false
		}
	}
	return true
}

// Frames iterates over the frames of a batch, each with its client. It ends at the first bytes that are no
// frame.
func Frames(batch []byte) iter.Seq2[Client, []byte] {
	return func(yield func(Client, []byte) bool) {
		for len(batch) > 0 {
			r, err := ParseRun(batch)
			if err != nil || !yield(r.Client, r.Frame) {
				return
			}
			batch = batch[len(r.Frame):]
		}
	}
}
