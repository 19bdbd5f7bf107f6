package proven

import (
	"bytes"

	"paxon/process"
	"paxon/register"
)

// Copy is the durable state of one instance.
type Copy struct {
	Accept Accept // The last proposal that this process has accepted, zero if none.
	Digest Digest // Of its value.
	Vote   Vote   // Zero if none.
	// Value is that of the vote, unless the proposal has it.
	Value register.Value
	// Again says that the vote is the second one of its view (Leaderless).
	Again bool
}

// slot is an instance at this process.
type slot struct {
	Copy
	storing int // Puts in flight.
	// first has the VERIFYs with ThreeSteps, and otherwise the first ACCEPTEDs. Second has the other
	// ACCEPTEDs.
	first, second tally
	decision      claim  // Zero until Config.Decided was called.
	wanted        Digest // The value that a second vote waits for.
	old           bool   // A Tick has passed since the last Put.
}

// claim is a VERIFY or an ACCEPTED.
type claim struct {
	view   process.View
	digest Digest
	// proposal is unchecked. Signature is that of a VERIFY, and checked.
	proposal, signature process.Signature
}

// tally has the first claim of each member in the highest view that it has made one in.
type tally []claim

func (t tally) note(i int, c claim) (news bool) {
	if c.view <= t[i].view || !c.digest.sound() || len(c.proposal) > process.MaxSignature {
		return false
	}
	t[i] = c
	return true
}

func (t tally) count(v process.View, d Digest) (n int) {
	for _, c := range t {
		if c.view == v && c.digest == d {
			n++
		}
	}
	return n
}

// slot is nil for an instance that this process takes no part in.
func (r *Registers) slot(l register.Instance) *slot {
	s := r.slots[l]
	if s == nil && l >= r.floor && l < r.standing.Checkpoint.Next()+r.span() {
		claims := make(tally, 2*len(r.all))
		s = &slot{first: claims[:len(r.all):len(r.all)], second: claims[len(r.all):]}
		r.slots[l] = s
	}
	return s
}

// value is the value of a digest, nil if the copy does not have it.
func (s *slot) value(d Digest) register.Value {
	switch d {
	case s.Digest:
		return s.Accept.Value
	case s.Vote.Digest:
		return s.Value
	}
	return nil
}

// propose sends an ACCEPT!, unless the instance has one in this view.
func (r *Registers) propose(l register.Instance, v register.Value, d Digest) (sent bool) {
	s := r.slot(l)
	if s == nil || s.Accept.View == r.View() {
		return false
	}
	m := Accept{r.View(), l, v, r.Signer.Sign(ProposalStatement(r.View(), l, d))}
	r.sendOthers(m)
	r.accept(s, m, d)
	return true
}

// onAccept accepts the first proposal of the view that its opening allows. A process that has left the view
// accepts nothing in it (trap C4).
func (r *Registers) onAccept(from process.ID, m Accept) {
	o, open := openingOf(r.View(), r.standing.Openings)
	if m.View != r.View() || from != r.leader() || !open {
		r.keepEarly(from, m)
		return
	}
	s := r.slot(m.Instance)
	if s == nil || s.Accept.View == m.View && bytes.Equal(s.Accept.Signature, m.Signature) {
		return
	}
	switch d := r.Vouch(m.Value); {
	case d == "":
	case s.Accept.View == m.View:
		r.compare(s, claim{view: m.View, digest: d, proposal: m.Signature})
	case s.Vote.View < m.View && o.Allows(m.Instance, d) &&
		r.Signer.Check(from, ProposalStatement(m.View, m.Instance, d), m.Signature):
		r.accept(s, m, d)
	}
}

// keepEarly keeps a proposal that has overtaken the OPEN of its view. A repetition takes some Ticks, and that
// delay could end the view of a correct leader (BL). The leaders of this view and the next get a span each.
func (r *Registers) keepEarly(from process.ID, m Accept) {
	if !r.awaits(m.View) || m.View-r.View() > 1 || from != m.View.Leader(r.all) ||
		len(m.Signature) > process.MaxSignature {
		return
	}
	room := r.span()
	for _, e := range r.early {
		if e.View != m.View {
			continue
		}
		if room--; room == 0 || e.Instance == m.Instance {
			return
		}
	}
	if r.Vouch(m.Value) != "" {
		r.early = append(r.early, m)
	}
}

// acceptEarly takes the proposals that have waited for the opening, as if they arrived now.
func (r *Registers) acceptEarly() {
	early := r.early
	r.early = nil
	for _, m := range early {
		r.onAccept(m.View.Leader(r.all), m)
	}
}

// accept stores a proposal, and then tells all. Unless VERIFY comes between, that is the vote.
func (r *Registers) accept(s *slot, m Accept, d Digest) {
	voted := s.value(s.Vote.Digest)
	s.Accept, s.Digest, r.begun = m, d, max(r.begun, m.Instance)
	if r.Steps == ThreeSteps {
		s.vote(s.Vote, voted)
	} else {
		s.vote(Vote{m.Instance, m.View, d, []Signed{{r.leader(), m.Signature}}}, m.Value)
	}
	r.store(m.Instance, s, r.firstClaim(s))
	for i := range r.all {
		r.compare(s, s.first[i])
		r.decide(m.Instance, s, s.first[i], s.second[i])
	}
	r.lock(m.Instance, s)
}

// vote replaces the vote, and keeps its value.
func (s *slot) vote(v Vote, value register.Value) {
	if s.Vote, s.Value, s.Again = v, value, false; v.Digest == s.Digest {
		s.Value = nil
	}
}

// store sends a message to all once the copy is durable (trap C4).
func (r *Registers) store(l register.Instance, s *slot, m Message) {
	s.storing, s.old = s.storing+1, false
	r.Copies.Put(uint64(l), s.Copy, func() {
		s.storing--
		r.sendAll(m)
	})
}

// firstClaim is the answer to the accepted proposal.
func (r *Registers) firstClaim(s *slot) Message {
	m := s.Accept
	if r.Steps != ThreeSteps {
		return Accepted{View: m.View, Instance: m.Instance, Digest: s.Digest, Proposal: m.Signature}
	}
	signature := r.Signer.Sign(VerifyStatement(m.View, m.Instance, s.Digest))
	return Verify{m.View, m.Instance, s.Digest, m.Signature, signature}
}

// secondClaim is the ACCEPTED of a vote that follows the first claims of other processes.
func (s *slot) secondClaim() Message {
	return Accepted{View: s.Vote.View, Instance: s.Vote.Instance, Digest: s.Vote.Digest, Again: s.Again}
}

// onVerify counts a VERIFY. Its signature matters only until this process has voted.
func (r *Registers) onVerify(i int, m Verify) {
	s := r.slot(m.Instance)
	if s == nil || r.Steps != ThreeSteps || m.View <= s.first[i].view {
		return
	}
	c := claim{view: m.View, digest: m.Digest, proposal: m.Proposal}
	if s.Vote.View < m.View {
		if c.signature = m.Signature; r.all[i] != r.self &&
			!r.Signer.Check(r.all[i], VerifyStatement(m.View, m.Instance, m.Digest), m.Signature) {
			return
		}
	}
	if s.first.note(i, c) {
		r.compare(s, c)
		r.lock(m.Instance, s)
	}
}

// lock votes for the proposal of this view once n − f processes have verified it. No other value can get as
// many.
func (r *Registers) lock(l register.Instance, s *slot) {
	v := r.View()
	if r.Steps != ThreeSteps || s.Accept.View != v || s.Vote.View == v ||
		s.first.count(v, s.Digest) < r.Quorum {
		return
	}
	var proof []Signed
	for i, c := range s.first {
		if c.view == v && c.digest == s.Digest && len(proof) < r.Quorum {
			proof = append(proof, Signed{r.all[i], c.signature})
		}
	}
	s.vote(Vote{l, v, s.Digest, proof}, s.Accept.Value)
	r.store(l, s, s.secondClaim())
}

// onAccepted counts an ACCEPTED, of whichever view.
func (r *Registers) onAccepted(i int, m Accepted) {
	s := r.slot(m.Instance)
	if s == nil || m.Again && r.Steps != Leaderless {
		return
	}
	t := s.first
	if m.Again || r.Steps == ThreeSteps {
		t = s.second
	}
	if c := (claim{view: m.View, digest: m.Digest, proposal: m.Proposal}); t.note(i, c) {
		r.compare(s, s.first[i])
		r.decide(m.Instance, s, s.first[i], s.second[i])
		r.retry(m.Instance, s)
	}
}

// decide learns the value of a member's claims if enough ACCEPTEDs agree with one, and the value is here.
// Without the value, the process pulls the batch later.
func (r *Registers) decide(l register.Instance, s *slot, first, second claim) {
	c := second
	if r.Steps != ThreeSteps && first.view > 0 && s.first.count(first.view, first.digest) >= r.Deciders {
		c = first
	} else if c.view == 0 || s.second.count(c.view, c.digest) < r.Deciders {
		return
	}
	if v := s.value(c.digest); v != nil && s.decision.view < c.view {
		s.decision = claim{view: c.view, digest: c.digest}
		r.Witness.Note(Decides{l, c.view, c.digest})
		r.finish(l)
		r.Decided(l, r.roundOf(c.view), v)
	}
}
