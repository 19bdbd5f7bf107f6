package frame

import (
	"crypto/sha256"
	"slices"

	"paxon/internal/pack"
	"paxon/process"
	"paxon/register"
)

// A signed frame is an array of 8: that of a run with any count, and the signature as a last binary. The key
// that Client.Process names has made it.

// MaxSignature is the most bytes that a signature takes in a frame.
const MaxSignature = 2 + process.MaxSignature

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
func runOf(c Client, first uint64, payloads ...[]byte) *Run {
	packed := pack.AppendBins(nil, payloads...)
	return &Run{Client: c, First: first, Count: uint64(len(payloads)), Payloads: packed}
}

// AppendSigned appends the frame of a message with a signature of its Statement.
func AppendSigned(b []byte, m Broadcast, s process.Signature) []byte {
	return appendSignature(appendUnsigned(b, runOf(m.Client, m.Sequence, m.Payload)), s)
}

// AppendSignedRun is AppendRun with a signature. The key must be that of the client.
func AppendSignedRun(b []byte, c Client, sequence uint64, payloads [][]byte, key process.Signer) []byte {
	frame, _, _ := runOf(c, sequence, payloads...).SignedBy(key)
	return append(b, frame...)
}

// appendUnsigned appends a signed frame up to its signature.
func appendUnsigned(b []byte, r *Run) []byte {
	b = slices.Grow(b, MaxHeader+MaxRunHeader+len(r.Payloads)+MaxSignature)
	b = pack.AppendUint(appendName(append(b, pack.Array8), r.Client, r.First), r.Count)
	return append(pack.AppendBinHeader(b, len(r.Payloads)), r.Payloads...)
}

func appendSignature(b []byte, s process.Signature) []byte {
	return append(pack.AppendBinHeader(b, len(s)), s...)
}

// Signature splits a signed frame: the statement, and the signature of it.
func (r *Run) Signature() ([]byte, process.Signature) {
	end := len(r.Frame) - int(r.Signed)
	s, _ := pack.ParseBin(r.Frame[end:])
	return statement(r.Frame[:end]), s
}

// SignedBy makes the frame from the other fields of a run. Signed is as in Run, and text is the statement.
func (r *Run) SignedBy(key process.Signer) (frame []byte, signed uint8, text []byte) {
	unsigned := appendUnsigned(nil, r)
	text = statement(unsigned)
	frame = appendSignature(unsigned, key.Sign(text))
	return frame, uint8(len(frame) - len(unsigned)), text
}

// Digest is the hash of a batch of signed frames. It has DigestBytes.
type Digest string

// DigestBytes is the length of a Digest.
const DigestBytes = sha256.Size

// DigestOf is the digest of a no-op or of signed frames. It is empty for all other bytes.
func DigestOf(batch register.Value) Digest {
	return DigestBy(batch, func(r *Run) []byte {
		statement, _ := r.Signature()
		return statement
	})
}

// DigestBy is DigestOf for a caller that supplies the statement of each signed frame, as Run.Signature
// returns it. A nil statement rejects the frame, and makes the result empty.
//
// A digest is the hash of the statements and signatures, so no payload is hashed a second time.
func DigestBy(batch register.Value, statementOf func(r *Run) []byte) Digest {
	if len(batch) == 0 {
		return ""
	}
	if IsNoop(batch) {
		batch = nil
	}
	var parts []byte
	for len(batch) > 0 {
		r, err := ParseRun(batch)
		if err != nil || r.Signed == 0 {
			return ""
		}
		statement := statementOf(&r)
		if statement == nil {
			return ""
		}
		parts = append(append(parts, statement...), r.Frame[len(r.Frame)-int(r.Signed):]...)
		batch = batch[len(r.Frame):]
	}
	sum := sha256.Sum256(parts)
	return Digest(sum[:])
}
