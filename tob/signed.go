package tob

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"paxon/process"
	"paxon/register"
)

// Wary makes the broadcast safe among processes that lie (docs/byzantine.md). Its consensus must decide only
// batches that TOB.Vouch accepts, and must hand each Decision to the Receive of its own process.
//
// Each frame is then signed by the key that Client.Process names. A signed frame is an array of 8: that of a
// run with any count, and the signature as a last binary.
type Wary struct {
	Liars  int // How many processes may lie.
	Signer process.Signer
}

// Digest identifies a batch of signed frames. It has DigestBytes.
type Digest string

// DigestBytes is the length of a Digest.
const DigestBytes = sha256.Size

// Statement is the text that a client signs for BroadcastSigned.
func Statement(m Broadcast) []byte {
	return statement(appendUnsigned(nil, runOf(m.Client, m.Sequence, m.Payload)))
}

// statement is the text that is signed for a frame, given up to its signature.
func statement(unsigned []byte) []byte {
	sum := sha256.Sum256(unsigned)
	return append([]byte("request "), sum[:]...)
}

// runOf is the run of some messages, without a frame.
func runOf(c Client, first uint64, payloads ...[]byte) *run {
	packed := appendPayloads(nil, payloads...)
	return &run{client: c, first: first, count: uint64(len(payloads)), payloads: packed}
}

// AppendSigned appends the frame of a message with a signature of its Statement.
func AppendSigned(b []byte, m Broadcast, s process.Signature) []byte {
	return appendSignature(appendUnsigned(b, runOf(m.Client, m.Sequence, m.Payload)), s)
}

// appendUnsigned appends a signed frame up to its signature.
func appendUnsigned(b []byte, r *run) []byte {
	b = slices.Grow(b, frameHeader+runHeader+len(r.payloads)+signatureBytes)
	b = appendUint(appendName(append(b, packFixArray8), r.client, r.first), r.count)
	return append(appendBinHeader(b, len(r.payloads)), r.payloads...)
}

func appendSignature(b []byte, s process.Signature) []byte {
	return append(appendBinHeader(b, len(s)), s...)
}

// signatureBytes is the most bytes that a signature takes in a frame.
const signatureBytes = 2 + process.MaxSignature

// signature splits a signed frame: the statement, and the signature of it.
func (r *run) signature() ([]byte, process.Signature) {
	end := len(r.frame) - int(r.signed)
	s, _ := parseBin(r.frame[end:])
	return statement(r.frame[:end]), s
}

// signedBy makes the frame from the other fields of a run. Signed is as in run.
func (r *run) signedBy(key process.Signer) (frame []byte, signed uint8) {
	unsigned := appendUnsigned(nil, r)
	frame = appendSignature(unsigned, key.Sign(statement(unsigned)))
	return frame, uint8(len(frame) - len(unsigned))
}

// BroadcastSigned is BroadcastAs for a client with a key of its own. The signature is that of Statement(m).
// Without Parts.Wary it is ignored.
func (t *TOB) BroadcastSigned(m Broadcast, s process.Signature, done func(Outcome)) Outcome {
	if t.Wary == nil {
		return t.BroadcastAs(m, done)
	}
	if !t.Wary.Signer.Check(m.Client.Process, Statement(m), s) {
		return Outcome{Status: Unsigned}
	}
	return t.acceptSigned(m, s, done)
}

// acceptSigned puts a message with a valid signature into the pool, unless its outcome is known.
func (t *TOB) acceptSigned(m Broadcast, s process.Signature, done func(Outcome)) Outcome {
	o, accepted := t.admit(m, done)
	if accepted {
		e := entry{first: m.Sequence, count: 1, done: forOne(done), waits: 1}
		e.frame, e.signed = AppendSigned(nil, m, s), uint8(binHeaderSize(len(s))+len(s))
		t.pool.add(m.Client, e)
	}
	return o
}

// acceptAs signs the message. A process has only the key of its own clients.
func (s signing) acceptAs(m Broadcast, done func(Outcome)) Outcome {
	t := s.t
	if m.Client.Process != t.self {
		return Outcome{Status: Unsigned}
	}
	return t.acceptSigned(m, t.Wary.Signer.Sign(Statement(m)), done)
}

// DigestOf is the digest of a no-op or of signed frames. It is empty for all other bytes.
func DigestOf(batch register.Value) Digest {
	return digest(batch, func(*run, []byte, process.Signature) bool { return true })
}

// Vouch is DigestOf for a batch that a correct leader could have made: within the limits, and with the
// signatures of its clients. Otherwise the result is empty. It needs Parts.Wary.
func (t *TOB) Vouch(batch register.Value) Digest {
	if len(batch) > max(t.Limits.Batch, t.longestFrame()) {
		return ""
	}
	return digest(batch, func(r *run, statement []byte, s process.Signature) bool {
		return t.pool.holds(r) || r.complete() && t.Wary.Signer.Check(r.client.Process, statement, s)
	})
}

// digest hashes the statements and signatures of a batch, so that each payload is hashed only once.
func digest(batch register.Value, sound func(r *run, statement []byte, s process.Signature) bool) Digest {
	if len(batch) == 0 {
		return ""
	}
	if bytes.Equal(batch, Noop()) {
		batch = nil
	}
	var parts []byte
	for len(batch) > 0 {
		r, err := parseRun(batch)
		if err != nil || r.signed == 0 {
			return ""
		}
		statement, s := r.signature()
		if !sound(&r, statement, s) {
			return ""
		}
		parts = append(append(parts, statement...), r.frame[len(r.frame)-int(r.signed):]...)
		batch = batch[len(r.frame):]
	}
	sum := sha256.Sum256(parts)
	return Digest(sum[:])
}

// longestFrame is the most bytes in a frame of a correct process.
func (t *TOB) longestFrame() int {
	return frameHeader + runHeader + max(maxRun, payloadHeader+t.Limits.Payload) + signatureBytes
}

// doubting is the learner of Parts.Wary. No other process is believed on its word.
type doubting struct{ trusting }

func (s doubting) receive(from process.ID, m Message) (accepted bool) {
	t := s.t
	switch m := m.(type) {
	case Forward:
		return t.onSignedForward(from, m)
	case Decision:
		if from == t.self {
			t.onDecision(m)
		}
	case Pull:
		t.onPull(from, m)
	case Update:
		t.onTestimony(from, m)
	}
	return true
}
