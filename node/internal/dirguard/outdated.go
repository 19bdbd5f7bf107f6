package dirguard

import (
	"errors"
	"fmt"
	"slices"

	"paxon/internal/report"
	"paxon/internal/wait"
	"paxon/node/internal/founding"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
)

// In a greeting, a peer tells the last start and the last watermark that it has heard from this process. If
// the directory lacks one of them, the peer has proved it outdated, and becomes its accuser. The process
// stops.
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
// proof stands, it refuses other greetings too.
func (g *Guard) judgeCopy(p process.ID, i link.Introduction) error {
	proof := &outdatedError{process: g.Self, peer: p, do: g.advice(g.Self)}
	switch {
	case !g.Storage.Had(storage.Start(i.Seen)):
		proof.start = i.Seen.Incarnation
		proof.lacksStart = true
	case !g.Storage.Reached(storage.Mark(i.Durable)):
		proof.start = i.Durable.Incarnation
	default:
		return g.clear(p, i)
	}
	err := errors.Join(proof, g.storeProof(proof, storage.Start(i.Seen)))
	g.Accused(p, err)
	return err
}

// storeProof makes a proof outlast this start. Where peers may lie, the word of one is not stored.
func (g *Guard) storeProof(proof *outdatedError, seen storage.Start) error {
	if g.Liars > 0 {
		return nil
	}
	if err := g.Storage.Accuse(proof.peer, proof.start); err != nil || !proof.lacksStart {
		return err
	}
	return g.Storage.Deny(seen)
}

// clear takes a greeting without a proof, and refuses it if another proof stands. An accuser that remembers
// no start of this process has lost its own files, so its greeting shows nothing.
func (g *Guard) clear(p process.ID, i link.Introduction) error {
	if slices.Contains(g.Storage.Accusers(), p) && i.Seen.Incarnation > 0 {
		if err := g.Storage.Clear(p); err != nil {
			return err
		}
		g.Cleared()
		g.Log.WithField("peer", p.String()).Info("a peer that had accused this directory accepts it")
	}
	if why := g.StaysOut(); why != "" {
		return errors.New("node: " + why)
	}
	return nil
}

// StaysOut says why the process takes no part while a proof stands. Otherwise it is empty. It never waits.
func (g *Guard) StaysOut() string {
	accusers := g.Storage.Accusers()
	if len(accusers) == 0 {
		return ""
	}
	return fmt.Sprintf("%v stays out until %s has checked its directory again, which that "+
		"peer has found outdated: start %[2]s on its true directory; if %[1]v runs on a copy, correct dir "+
		"or the mount, or replace it: see %[3]s", g.Self, founding.Names(accusers), stopsManual)
}

// tellSeen adds to an introduction this start, and what this process has heard of the receiver. The mark is
// stored at once, or a crash of this process could clear the copy that it has just proved outdated.
func (g *Guard) tellSeen(to process.ID, i *link.Introduction) {
	_, last := g.Storage.Seen(to)
	i.Lot = g.Storage.Start().Lot
	i.Seen = link.Start(last)
	i.Durable = link.Mark(g.Storage.MarkOf(to))
	wait.Wake(g.toldMark)
}

// saveMarks stores the marks of the peers, unless dir has become another directory.
func (g *Guard) saveMarks() {
	if g.Gone() != nil || g.Storage.Err() != nil {
		return
	}
	// A full disk has its own warning, and the next check tries again.
	if err := g.Storage.SaveMarks(); err != nil {
		g.Log.WithError(err).Debug("the marks of the peers are not stored")
	}
}

// TellWatermark follows a heartbeat. It tells a peer how far the log is durable, unless the peer knows. The
// peer stores that, and tells it back in each greeting. So an idle cluster sends and writes no watermarks.
// It runs on the event loop, as the next two methods do.
func (g *Guard) TellWatermark(to process.ID) {
	mark := g.Storage.Mark()
	if !g.Durable || mark.Segment == 0 || g.told[to] == mark {
		return
	}
	g.told[to] = mark
	g.Send(to, report.Durable{Segment: mark.Segment, End: mark.End})
}

// HearWatermark notes the watermark of a peer in one of its starts.
func (g *Guard) HearWatermark(from process.ID, start process.Incarnation, d report.Durable) {
	g.Storage.NoteMark(from, storage.Mark{Incarnation: start, Segment: d.Segment, End: d.End})
}

// Connected makes the next heartbeat repeat the watermark, which the last connection may have lost.
func (g *Guard) Connected(p process.ID) { delete(g.told, p) }
