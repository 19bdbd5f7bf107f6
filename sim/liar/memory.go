package liar

import (
	"bytes"
	"slices"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
	"paxon/tob"
)

// The bounds of a forger's memory.
const (
	remembered = 32       // Things of each kind.
	longest    = 16 << 10 // Bytes of a value.
)

// ring has the last things of one kind.
type ring[T any] struct {
	all  []T
	next int
}

// keep is no method, because each package that imports the simulator would compile that again for each T.
func keep[T any](r *ring[T], things ...T) {
	for _, t := range things {
		if len(r.all) < remembered {
			r.all = append(r.all, t)
		} else {
			r.all[r.next%remembered] = t
		}
		r.next++
	}
}

// memory is the material for lies: the last messages that the liar has sent or received, and their proofs.
type memory struct {
	view process.View // That of the liar's own parts.

	messages    [types]ring[process.Message] // By type, so that frequent ones do not displace the others.
	values      ring[register.Value]
	votes       ring[proven.Vote] // With one signature for an ACCEPT! or a VERIFY.
	changes     ring[proven.ViewChange]
	openings    ring[proven.Opening]
	checkpoints ring[proven.Checkpoint]
	stables     ring[proven.Stable]
}

// follow learns the view from a message of the liar's own parts.
func (y *memory) follow(m process.Message) {
	switch m := m.(type) {
	case proven.Status:
		y.view = m.View
	case proven.ViewChange:
		y.view = m.View
	}
}

func (y *memory) note(from process.ID, m process.Message) {
	signed := func(v process.View, l register.Instance, d proven.Digest, s process.Signature) {
		keep(&y.votes, proven.Vote{
			Instance: l, View: v, Digest: d, Proof: []proven.Signed{{By: from, Signature: s}},
		})
	}
	size := 0
	switch m := m.(type) {
	case nil, proven.Resume:
		return
	case proven.Accept:
		if size = len(m.Value); y.noteValue(m.Value) {
			signed(m.View, m.Instance, digest(m.Value), m.Signature)
		}
	case proven.Verify:
		signed(m.View, m.Instance, m.Digest, m.Signature)
	case proven.ViewChange:
		y.noteChanges(m)
	case proven.NewView:
		y.noteChanges(m.Changes...)
	case proven.Open:
		keep(&y.openings, m.Opening)
		keep(&y.checkpoints, m.Checkpoint)
	case proven.Stable:
		keep(&y.stables, m)
	case proven.Fetched:
		size = len(m.Value)
		y.noteValue(m.Value)
	case tob.Forward:
		size = len(m.Frames)
		y.noteValue(m.Frames)
	case tob.Update:
		for _, batch := range m.Batches {
			size += len(batch)
		}
	}
	if size <= longest {
		keep(&y.messages[typeOf(m)], m)
	}
}

func (y *memory) noteChanges(changes ...proven.ViewChange) {
	for _, c := range changes {
		keep(&y.changes, c)
		keep(&y.votes, c.Votes...)
		keep(&y.openings, c.Openings...)
		keep(&y.checkpoints, c.Checkpoint)
	}
}

// noteValue keeps a value, and reports whether it is new and short enough.
func (y *memory) noteValue(v register.Value) (kept bool) {
	same := func(w register.Value) bool { return bytes.Equal(v, w) }
	if len(v) > longest || slices.ContainsFunc(y.values.all, same) {
		return false
	}
	keep(&y.values, v)
	return true
}

// valueOf is the value of a digest, nil if it is forgotten.
func (y *memory) valueOf(d proven.Digest) register.Value {
	if i := slices.IndexFunc(y.values.all, func(v register.Value) bool { return digest(v) == d }); i >= 0 {
		return y.values.all[i]
	}
	return nil
}

// The types of message, as a forger tells them apart.
const (
	anAccept = iota
	aVerify
	anAccepted
	aViewChange
	aFetch
	aFetched
	aNewView
	aCountersign
	anOpen
	aStable
	anEvidence
	aStatus
	aHeartbeat
	aForward
	aPull
	anUpdate
	aStray // One that no correct process of these variants sends to another.
	types
)

func typeOf(m process.Message) int {
	switch m.(type) {
	case proven.Accept:
		return anAccept
	case proven.Verify:
		return aVerify
	case proven.Accepted:
		return anAccepted
	case proven.ViewChange:
		return aViewChange
	case proven.Fetch:
		return aFetch
	case proven.Fetched:
		return aFetched
	case proven.NewView:
		return aNewView
	case proven.Countersign:
		return aCountersign
	case proven.Open:
		return anOpen
	case proven.Stable:
		return aStable
	case proven.Evidence:
		return anEvidence
	case proven.Status:
		return aStatus
	case omega.Heartbeat:
		return aHeartbeat
	case tob.Forward:
		return aForward
	case tob.Pull:
		return aPull
	case tob.Update:
		return anUpdate
	}
	return aStray
}
