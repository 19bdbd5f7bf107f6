package proven

import (
	"slices"

	"paxon/process"
	"paxon/register"
)

// Evidence is EVIDENCE: the leader of a view has signed two values for one instance. No correct process does.
type Evidence struct {
	View          process.View
	Instance      register.Instance
	First, Second Proposal
}

// Proposal is a digest, with the leader's signature of its ProposalStatement.
type Proposal struct {
	Digest    Digest
	Signature process.Signature
}

// Liar is the process that the evidence accuses.
func (e Evidence) Liar(all []process.ID) process.ID { return e.View.Leader(all) }

// Proves reports whether the evidence is true. It needs only the public key of the accused process.
func (e Evidence) Proves(all []process.ID, keys process.Verifier) bool {
	signed := func(p Proposal) bool {
		return p.Digest.sound() &&
			keys.Check(e.Liar(all), ProposalStatement(e.View, e.Instance, p.Digest), p.Signature)
	}
	return e.View > 0 && e.First.Digest != e.Second.Digest && signed(e.First) && signed(e.Second)
}

// Evidence is all evidence that this process has, at most one against each process. It survives a crash.
func (r *Registers) Evidence() []Evidence { return slices.Clone(r.standing.Evidence) }

// Convicted reports whether this process has evidence against another one.
func (r *Registers) Convicted(p process.ID) bool {
	return slices.ContainsFunc(r.standing.Evidence, func(e Evidence) bool { return e.Liar(r.all) == p })
}

// compare convicts the leader if it has sent another process another value.
func (r *Registers) compare(s *slot, c claim) {
	if m := s.Accept; c.view > 0 && c.view == m.View && c.digest != s.Digest {
		r.onEvidence(Evidence{
			m.View, m.Instance, Proposal{s.Digest, m.Signature}, Proposal{c.digest, c.proposal},
		})
	}
}

// equivocation finds two values among votes of one view and instance. Unless the votes are those of
// ThreeSteps, their proofs are the leader's signatures.
func equivocation(votes []Vote) (e Evidence, two bool) {
	a := votes[0]
	for _, b := range votes {
		if b.Digest != a.Digest {
			return Evidence{
				a.View, a.Instance,
				Proposal{a.Digest, a.Proof[0].Signature},
				Proposal{b.Digest, b.Proof[0].Signature},
			}, true
		}
	}
	return Evidence{}, false
}

func (r *Registers) onEvidence(e Evidence) {
	if !r.Convicted(e.Liar(r.all)) && e.Proves(r.all, r.Signer) {
		r.convict(e)
	}
}

func (r *Registers) convict(e Evidence) {
	r.standing.Evidence = append(slices.Clip(r.standing.Evidence), e)
	r.Witness.Note(Convicts{e.Liar(r.all), e.View, e.Instance})
	r.storeStanding(nil)
	r.sendOthers(e)
}
