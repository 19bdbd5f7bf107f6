package tob

import (
	"paxon/process"
	"paxon/register"
	"paxon/tob/frame"
	"paxon/tob/internal/pack"
	"paxon/tob/internal/pool"
)

// Wary makes the broadcast safe among Byzantine processes (docs/byzantine.md). Its consensus must decide only
// batches that TOB.Vouch accepts, and must hand each Decision to the Receive of its own process.
//
// Each frame is then signed by the key that Client.Process names (frame/signed.go).
type Wary struct {
	Liars  int // How many processes may lie.
	Signer process.Signer
}

// Byzantine is Wary, under the name that the literature uses.
type Byzantine = Wary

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
		e := pool.Entry{First: m.Sequence, Count: 1, Done: forOne(done), Waits: 1}
		e.Frame, e.Signed = AppendSigned(nil, m, s), uint8(pack.BinHeaderSize(len(s))+len(s))
		t.pool.Add(m.Client, e)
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

// Vouch is DigestOf for a batch that a correct leader could have made: within the limits, and with the
// signatures of its clients. Otherwise the result is empty. It needs Parts.Wary.
func (t *TOB) Vouch(batch register.Value) Digest {
	if len(batch) > max(t.Limits.Batch, t.longestFrame()) {
		return ""
	}
	return frame.DigestIf(batch, func(r *frame.Run, statement []byte, s process.Signature) bool {
		return t.pool.Holds(r) || r.Complete() && t.Wary.Signer.Check(r.Client.Process, statement, s)
	})
}

// longestFrame is the most bytes in a frame of a correct process.
func (t *TOB) longestFrame() int {
	payloads := max(maxRun, frame.MaxPayloadHeader+t.Limits.Payload)
	return frame.MaxHeader + frame.MaxRunHeader + payloads + frame.MaxSignature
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
		t.onDoubtedUpdate(from, m)
	}
	return true
}
