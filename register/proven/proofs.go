package proven

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"slices"

	"paxon/process"
	"paxon/register"
)

// Digest identifies a value. It has 1 to MaxDigest bytes, and is empty for none.
type Digest string

// MaxDigest is the greatest length of a Digest.
const MaxDigest = 32

func (d Digest) sound() bool { return d != "" && len(d) <= MaxDigest }

// String shows the first bytes, such as "#3fa9".
func (d Digest) String() string { return fmt.Sprintf("#%.2x", string(d)) }

// Signed is a signature with its key. Lists of them are in ascending order of By.
type Signed struct {
	By        process.ID
	Signature process.Signature
}

// Vote is the last ACCEPTED of a process for an instance, with the proof that its value was allowed (trap
// C2). With ThreeSteps, the proof is n − f VERIFYs. Otherwise it is the leader's signature of the proposal,
// and the Opening of the view belongs to it.
type Vote struct {
	Instance register.Instance
	View     process.View
	Digest   Digest
	Proof    []Signed
}

// Opening is the result of a view's read. The leader may propose from the instance From on, and any value
// where none is forced. A correct process among the signers has checked that.
type Opening struct {
	View   process.View
	From   register.Instance
	Forced []Forced // In ascending order of instances.
	Proof  []Signed
}

// Forced is a value that may have been decided in an earlier view.
type Forced struct {
	Instance register.Instance
	Digest   Digest
}

// Allows reports whether the leader may propose a value.
func (o Opening) Allows(l register.Instance, d Digest) bool {
	i, forced := slices.BinarySearchFunc(o.Forced, l, func(f Forced, l register.Instance) int {
		return cmp.Compare(f.Instance, l)
	})
	return l >= o.From && (!forced || o.Forced[i].Digest == d)
}

// openingOf finds the opening of a view. View 1 is open from the start.
func openingOf(v process.View, openings []Opening) (o Opening, found bool) {
	if i := slices.IndexFunc(openings, func(o Opening) bool { return o.View == v }); i >= 0 {
		return openings[i], true
	}
	return Opening{View: 1, From: 1}, v == 1
}

// Checkpoint is the STABLEs of n − f processes, in ascending order of the processes. So f + 1 correct ones
// have delivered all instances below Next durably, and any process can pull these. It is empty at first.
type Checkpoint []Stable

// Next is the first instance that the checkpoint does not cover.
func (c Checkpoint) Next() register.Instance {
	if len(c) == 0 {
		return 1
	}
	return slices.MinFunc(c, func(a, b Stable) int { return cmp.Compare(a.Next, b.Next) }).Next
}

// ProposalStatement is the text that a leader signs for an ACCEPT!.
func ProposalStatement(v process.View, l register.Instance, d Digest) []byte {
	return appendValue([]byte("proposal "), v, l, d)
}

// VerifyStatement is the text that a process signs for a VERIFY.
func VerifyStatement(v process.View, l register.Instance, d Digest) []byte {
	return appendValue([]byte("verify "), v, l, d)
}

// StableStatement is the text that a process signs for a STABLE.
func StableStatement(next register.Instance) []byte {
	return binary.AppendUvarint([]byte("stable "), uint64(next))
}

// Statement is the text that a process countersigns.
func (o Opening) Statement() []byte {
	b := appendValue([]byte("opening "), o.View, o.From, "")
	for _, f := range o.Forced {
		b = appendValue(b, o.View, f.Instance, f.Digest)
	}
	return b
}

// Statement is the text that the sender signs. The proofs speak for themselves.
func (m ViewChange) Statement() []byte {
	b := appendValue([]byte("viewchange "), m.View, m.Checkpoint.Next(), "")
	for _, v := range m.Votes {
		b = appendValue(b, v.View, v.Instance, v.Digest)
	}
	return b
}

func appendValue(b []byte, v process.View, l register.Instance, d Digest) []byte {
	b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(v)), uint64(l))
	return append(binary.AppendUvarint(b, uint64(len(d))), d...)
}

// signedBy reports whether a proof has valid signatures of exactly so many members. Those in known are valid.
func (r *Registers) signedBy(members int, statement []byte, proof, known []Signed) bool {
	if len(proof) != members {
		return false
	}
	for i, s := range proof {
		same := func(k Signed) bool { return k.By == s.By && bytes.Equal(k.Signature, s.Signature) }
		if i > 0 && s.By <= proof[i-1].By || !slices.ContainsFunc(known, same) && !r.signs(s, statement) {
			return false
		}
	}
	return true
}

// signs checks the signature of a member. Clients have keys as well, and no say here.
func (r *Registers) signs(s Signed, statement []byte) bool {
	return slices.Contains(r.all, s.By) && r.Signer.Check(s.By, statement, s.Signature)
}

func (r *Registers) soundCheckpoint(c Checkpoint) bool {
	if len(c) != 0 && len(c) != r.Quorum {
		return false
	}
	for i, s := range c {
		if i > 0 && s.Signed.By <= c[i-1].Signed.By || !r.signs(s.Signed, StableStatement(s.Next)) {
			return false
		}
	}
	return true
}

func (r *Registers) soundOpening(o Opening) bool {
	return r.signedBy(r.Witnesses, o.Statement(), o.Proof, nil)
}

// soundVote checks the proof of a vote. The openings are sound.
func (r *Registers) soundVote(v Vote, openings []Opening) bool {
	var known []Signed
	if s := r.slots[v.Instance]; s != nil && s.Vote.View == v.View && s.Vote.Digest == v.Digest {
		known = s.Vote.Proof
	}
	if r.Steps == ThreeSteps {
		return r.signedBy(r.Quorum, VerifyStatement(v.View, v.Instance, v.Digest), v.Proof, known)
	}
	o, opened := openingOf(v.View, openings)
	return opened && o.Allows(v.Instance, v.Digest) &&
		r.signedBy(1, ProposalStatement(v.View, v.Instance, v.Digest), v.Proof, known) &&
		v.Proof[0].By == v.View.Leader(r.all)
}

// soundViewChange checks a VIEWCHANGE and all proofs in it.
func (r *Registers) soundViewChange(m ViewChange) bool {
	if len(m.Openings) > len(m.Votes) || uint64(len(m.Votes)) > uint64(r.span()) ||
		!r.signs(m.Signed, m.Statement()) || !r.soundCheckpoint(m.Checkpoint) {
		return false
	}
	for i, o := range m.Openings {
		if i > 0 && o.View <= m.Openings[i-1].View || !r.soundOpening(o) {
			return false
		}
	}
	from := m.Checkpoint.Next()
	for i, v := range m.Votes {
		if v.Instance < from || v.Instance-from >= r.span() || i > 0 && v.Instance <= m.Votes[i-1].Instance ||
			v.View == 0 || v.View >= m.View || !v.Digest.sound() || !r.soundVote(v, m.Openings) {
			return false
		}
	}
	return true
}
