package proven

import (
	"bytes"
	"cmp"
	"slices"

	"paxon/process"
	"paxon/register"
)

// report is a sound VIEWCHANGE at the leader of its view. It counts once the values of all its votes are
// here, because a liar may report a vote whose value no process has.
type report struct {
	ViewChange
	values []register.Value // As Votes, nil where one is missing.
}

// opening is a NEWVIEW of this process, and all that follows from it.
type opening struct {
	NewView NewView
	Open    Open
	values  []register.Value // As Open.Opening.Forced.
}

// Enter leaves the view for a higher one. The caller must know that a correct process has given up the view
// before that one. Otherwise a liar could keep the processes from ever deciding.
func (r *Registers) Enter(v process.View) {
	if v <= r.View() {
		return
	}
	r.standing.View, r.entering, r.resigned, r.opening, r.begun = v, true, false, nil, 0
	r.early = slices.DeleteFunc(r.early, func(m Accept) bool { return m.View < v })
	r.storeStanding(func() {
		if r.View() == v {
			r.entering = false
			r.sendViewChange(r.net.Send)
		}
	})
	r.Entered()
	r.resume()
}

// votes are the votes from the checkpoint on.
func (r *Registers) votes() (votes []Vote) {
	from := r.standing.Checkpoint.Next()
	for l := from; l < from+r.span(); l++ {
		if s := r.slots[l]; s != nil && s.Vote.View > 0 {
			votes = append(votes, s.Vote)
		}
	}
	return votes
}

// needs reports whether an opening is part of the proof of some vote.
func (r *Registers) needs(votes []Vote, o Opening) bool {
	return r.Steps != ThreeSteps && slices.ContainsFunc(votes, func(v Vote) bool { return v.View == o.View })
}

// sendViewChange tells the leader what this process has voted for, until the view is open.
func (r *Registers) sendViewChange(send sender) {
	if r.entering || r.Open() {
		return
	}
	m := ViewChange{View: r.View(), Checkpoint: r.standing.Checkpoint, Votes: r.votes()}
	for _, o := range r.standing.Openings {
		if r.needs(m.Votes, o) {
			m.Openings = append(m.Openings, o)
		}
	}
	m.Signed = Signed{r.self, r.Signer.Sign(m.Statement())}
	send(r.leader(), m)
}

// awaits reports whether a view may still be opened here.
func (r *Registers) awaits(v process.View) bool { return v > r.View() || v == r.View() && !r.Open() }

// onViewChange keeps the last VIEWCHANGE of each member, and fetches the values that are missing.
func (r *Registers) onViewChange(i int, m ViewChange) {
	p := &r.peers[i]
	if !r.awaits(m.View) || m.View.Leader(r.all) != r.self || m.Signed.By != r.all[i] ||
		p.report != nil && m.View < p.report.View {
		return
	}
	if p.report == nil || !bytes.Equal(p.report.Signed.Signature, m.Signed.Signature) {
		if !r.soundViewChange(m) {
			return
		}
		p.report = &report{m, make([]register.Value, len(m.Votes))}
	}
	for j, v := range p.report.Votes {
		if s := r.slots[v.Instance]; s != nil && p.report.values[j] == nil {
			p.report.values[j] = s.value(v.Digest)
		}
		if p.report.values[j] == nil {
			r.net.Send(r.all[i], Fetch{v.Instance, v.Digest})
		}
	}
	r.sendNewView()
}

func (r *Registers) onFetch(from process.ID, m Fetch) {
	if s := r.slots[m.Instance]; s != nil && s.value(m.Digest) != nil {
		r.net.Send(from, Fetched{m.Instance, s.value(m.Digest)})
	}
}

func (r *Registers) onFetched(i int, m Fetched) {
	r.retryWith(m)
	if p := r.peers[i].report; p != nil {
		j, voted := p.find(m.Instance)
		if voted && p.values[j] == nil && r.Vouch(m.Value) == p.Votes[j].Digest {
			p.values[j] = m.Value
			r.sendNewView()
		}
	}
}

// find is the index of the vote for an instance.
func (m ViewChange) find(l register.Instance) (j int, voted bool) {
	return slices.BinarySearchFunc(m.Votes, l, func(v Vote, l register.Instance) int {
		return cmp.Compare(v.Instance, l)
	})
}

// sendNewView shows n − f VIEWCHANGEs to all, as soon as the leader has them.
func (r *Registers) sendNewView() {
	if !r.leads() || r.Open() || r.opening != nil {
		return
	}
	var reports []*report
	m := NewView{View: r.View()}
	missing := func(v register.Value) bool { return v == nil }
	for i, p := range r.peers {
		if p.report != nil && p.report.View == m.View && !slices.ContainsFunc(p.report.values, missing) &&
			!r.Convicted(r.all[i]) && len(reports) < r.Quorum {
			reports, m.Changes = append(reports, p.report), append(m.Changes, p.report.ViewChange)
		}
	}
	if len(reports) < r.Quorum {
		return
	}
	open, against := r.Rules.Read(r.all, m)
	if against != nil {
		r.convict(*against)
		r.sendNewView() // Without that process.
		return
	}
	r.opening = &opening{NewView: m, Open: open}
	for _, f := range open.Opening.Forced {
		r.opening.values = append(r.opening.values, valueOf(f, reports))
	}
	r.sendOthers(m)
	r.onCountersign(r.self, Countersign{m.View, r.Signer.Sign(open.Opening.Statement())})
}

// valueOf finds a forced value in the reports that force it.
func valueOf(f Forced, reports []*report) register.Value {
	for _, p := range reports {
		if j, voted := p.find(f.Instance); voted && p.Votes[j].Digest == f.Digest {
			return p.values[j]
		}
	}
	panic("proven: Rules.Choose has returned a value that no vote has")
}

// Read is the result of a NEWVIEW whose VIEWCHANGEs are sound, without the signatures of the opening. If the
// NEWVIEW has a sender that Excludes rules out, the result is the evidence against that one.
func (rules Rules) Read(all []process.ID, m NewView) (Open, *Evidence) {
	var open Open
	var votes []Vote
	for _, c := range m.Changes {
		if votes = append(votes, c.Votes...); c.Checkpoint.Next() > open.Checkpoint.Next() {
			open.Checkpoint = c.Checkpoint
		}
	}
	o := Opening{View: m.View, From: open.Checkpoint.Next()}
	votes = slices.DeleteFunc(votes, func(v Vote) bool { return v.Instance < o.From })
	slices.SortStableFunc(votes, func(a, b Vote) int { return cmp.Compare(a.Instance, b.Instance) })
	for len(votes) > 0 {
		n := 1
		for n < len(votes) && votes[n].Instance == votes[0].Instance {
			n++
		}
		if e, two := equivocation(latest(votes[:n])); two && rules.Excludes &&
			slices.ContainsFunc(m.Changes, func(c ViewChange) bool { return c.Signed.By == e.Liar(all) }) {
			return Open{}, &e
		}
		if d := rules.Choose(votes[:n]); d != "" {
			o.Forced = append(o.Forced, Forced{votes[0].Instance, d})
		}
		votes = votes[n:]
	}
	open.Opening = o
	return open, nil
}

// onNewView countersigns the result of a sound NEWVIEW. The signatures then stand for it in later views.
// Without them, each proof would have to contain the proofs of all views before.
func (r *Registers) onNewView(from process.ID, m NewView) {
	if !r.awaits(m.View) || from != m.View.Leader(r.all) || len(m.Changes) != r.Quorum {
		return
	}
	for i, c := range m.Changes {
		if c.View != m.View || i > 0 && c.Signed.By <= m.Changes[i-1].Signed.By || !r.soundViewChange(c) {
			return
		}
	}
	if open, against := r.Rules.Read(r.all, m); against == nil {
		r.net.Send(from, Countersign{m.View, r.Signer.Sign(open.Opening.Statement())})
	}
}

// onCountersign opens the view once f + 1 processes have signed, and proposes the forced values. It does so
// even in instances that are delivered here, because other processes may still need the votes.
func (r *Registers) onCountersign(from process.ID, m Countersign) {
	pending := r.opening
	if pending == nil || m.View != r.View() {
		return
	}
	o := &pending.Open.Opening
	i, has := slices.BinarySearchFunc(o.Proof, from, func(s Signed, p process.ID) int {
		return cmp.Compare(s.By, p)
	})
	if has || !r.Signer.Check(from, o.Statement(), m.Signature) {
		return
	}
	if o.Proof = slices.Insert(o.Proof, i, Signed{from, m.Signature}); len(o.Proof) < r.Witnesses {
		return
	}
	r.open(pending.Open)
	r.sendOthers(pending.Open)
	for j, f := range o.Forced {
		r.propose(f.Instance, pending.values[j], f.Digest)
	}
	r.resume()
}

// onOpen takes the opening of a view. It also proves that n − f processes have entered the view.
func (r *Registers) onOpen(from process.ID, m Open) {
	o := m.Opening
	if r.awaits(o.View) && from == o.View.Leader(r.all) && m.Checkpoint.Next() >= o.From &&
		r.soundOpening(o) && r.soundCheckpoint(m.Checkpoint) {
		r.Enter(o.View)
		r.open(m)
		r.acceptEarly()
	}
}

func (r *Registers) open(m Open) {
	r.standing.Openings, r.opening = append(slices.Clip(r.standing.Openings), m.Opening), nil
	for i, p := range r.peers {
		if p.report != nil && p.report.View <= r.View() {
			r.peers[i].report = nil
		}
	}
	r.Witness.Note(Opens{m.Opening.View, m.Opening.From, len(m.Opening.Forced)})
	if !r.adopt(m.Checkpoint) {
		r.storeStanding(nil)
	}
}
