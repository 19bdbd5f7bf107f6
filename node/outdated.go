package node

import (
	"errors"
	"fmt"
	"slices"

	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
)

// In a greeting, a peer tells the last start and the last mark that it has heard from this process. If the
// directory lacks one of them, the peer has proved it outdated, and becomes its accuser. The process stops.
//
// The directory is not barred, because the accuser may itself run on a copy, as after a rehearsal. Instead,
// later starts talk to nobody else until the accuser's number has greeted them without a proof. So the true
// peer clears a false accusation, and a real copy stays out while that peer is down.

// outdatedError is why a process stops: a peer has proved that it runs on an outdated copy of its directory.
type outdatedError struct {
	process, peer process.ID
	start         process.Incarnation // The start of which the peer knows more.
	lacksStart    bool                // The copy lacks that whole start, and not only its last votes.
	do            string              // What to do.
}

func (e *outdatedError) Error() string {
	finding := fmt.Sprintf("an older copy of its directory, or its disk has lost durable data: in start %d, "+
		"it has told %v of more than its log has now", e.start, e.peer)
	if e.lacksStart {
		finding = fmt.Sprintf("another copy of its directory, such as an older one: %v has talked to it in "+
			"start %d, which this copy does not have", e.peer, e.start)
	}
	return fmt.Sprintf("node: %v has come with %s: a process must not forget what it has promised: %s",
		e.process, finding, e.do)
}

// judgeCopy refuses a greeting that proves this directory outdated, and stops the process. While an earlier
// proof stands, it refuses other greetings too. The advice says what to do about an outdated directory.
func (r *running) judgeCopy(p process.ID, i link.Introduction, advice string) error {
	proof := &outdatedError{process: r.id, peer: p, do: advice}
	switch {
	case !r.storage.Had(storage.Start(i.Seen)):
		proof.start = i.Seen.Incarnation
		proof.lacksStart = true
	case !r.storage.Reached(storage.Mark(i.Durable)):
		proof.start = i.Durable.Incarnation
	default:
		return r.clear(p, i)
	}
	err := errors.Join(proof, r.storeProof(proof, storage.Start(i.Seen)))
	r.accused(p, err)
	return err
}

// storeProof makes a proof outlast this start. Where peers may lie, the word of one is not stored.
func (r *running) storeProof(proof *outdatedError, seen storage.Start) error {
	if r.liars > 0 {
		return nil
	}
	if err := r.storage.Accuse(proof.peer, proof.start); err != nil || !proof.lacksStart {
		return err
	}
	return r.storage.Deny(seen)
}

// clear takes a greeting without a proof, and returns awaitsAccusers. An accuser that remembers no start of
// this process has lost its own files, so its greeting shows nothing.
func (r *running) clear(p process.ID, i link.Introduction) error {
	if slices.Contains(r.storage.Accusers(), p) && i.Seen.Incarnation > 0 {
		if err := r.storage.Clear(p); err != nil {
			return err
		}
		r.tryGate()
		r.log.WithField("peer", p.String()).Info("a peer that had accused this directory accepts it")
	}
	return r.awaitsAccusers()
}

// awaitsAccusers returns a *StalledError while a proof stands, and otherwise nil. It never waits.
func (r *running) awaitsAccusers() error {
	accusers := r.storage.Accusers()
	if len(accusers) == 0 {
		return nil
	}
	return &StalledError{fmt.Sprintf("%v stays out until %s has checked its directory again, which that "+
		"peer has found outdated: start %[2]s on its true directory; if %[1]v runs on a copy, correct dir "+
		"or the mount, or replace it: see %[3]s", r.id, names(accusers), stopsManual)}
}

// remind adds to an introduction this start, and what this process has heard of the receiver. The mark is
// stored at once, or a crash of this process could clear the copy that it has just proved outdated.
func (r *running) remind(to process.ID, i *link.Introduction) {
	_, last := r.storage.Seen(to)
	i.Lot = r.storage.Start().Lot
	i.Seen = link.Start(last)
	i.Durable = link.Mark(r.storage.MarkOf(to))
	select {
	case r.reminded <- struct{}{}:
	default:
	}
}

// saveMarks stores the marks of the peers, unless dir has become another directory.
func (r *running) saveMarks() {
	if r.Gone() != nil || r.storage.Err() != nil {
		return
	}
	// A full disk has its own warning, and the next look tries again.
	if err := r.storage.SaveMarks(); err != nil {
		r.log.WithError(err).Debug("the marks of the peers are not stored")
	}
}
