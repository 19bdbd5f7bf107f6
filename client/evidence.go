package client

import (
	"bytes"

	"paxon/node/secure/signing"
	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
)

// Byzantine is the part of a Status that only variants with liars have.
type Byzantine struct {
	Liars    int          `json:"liars"` // How many processes may lie.
	View     process.View `json:"view"`
	Evidence []Evidence   `json:"evidence"`
}

// Evidence says that the leader of a view has signed two proposals for one instance. The process that
// shows it may lie itself: see Proves.
type Evidence struct {
	Liar      process.ID        `json:"liar"`
	View      process.View      `json:"view"`
	Instance  register.Instance `json:"instance"`
	Proposals [2]Proposal       `json:"proposals"`
}

// Proposal is the digest of a batch, with the leader's signature.
type Proposal struct {
	Digest    []byte `json:"digest"`
	Text      []byte `json:"text"` // The bytes under the signature.
	Signature []byte `json:"signature"`
}

// Proves reports whether every field of the evidence is true, under the keys of a cluster.
func (e Evidence) Proves(keys *signing.Verifier) bool {
	var both [2]proven.Proposal
	for i, p := range e.Proposals {
		both[i] = proven.Proposal{Digest: proven.Digest(p.Digest), Signature: p.Signature}
		statement := proven.ProposalStatement(e.View, e.Instance, both[i].Digest)
		if !bytes.Equal(p.Text, keys.AppendText(nil, statement)) {
			return false
		}
	}
	all := keys.Keys().Processes()
	proof := proven.Evidence{View: e.View, Instance: e.Instance, First: both[0], Second: both[1]}
	return len(all) > 0 && proof.Proves(all, keys) && proof.Liar(all) == e.Liar
}
