package machine

import (
	"context"
	"fmt"
	"io"
	"time"

	"paxon/internal/hidden"
	"paxon/internal/lasting"
)

// This file has the warnings of a replica that "paxon status" shows, and that the alerts read.

// warnings returns the board of the process.
func (h *host) warnings() *lasting.Board { return hidden.Get(h.node).Warnings }

// reviewWarnings sets or ends the warnings that follow from a Status. It runs on the event loop.
func (h *host) reviewWarnings(s *Status) {
	board := h.warnings()
	show := func(kind lasting.Kind, holds bool, format string, args ...any) {
		text := ""
		if holds {
			text = fmt.Sprintf(format, args...)
		}
		board.Set(kind, text)
	}
	harm := h.harmWithoutSnapshot()
	show(lasting.Snapshot, s.SnapshotFailure != "" && harm != "", "its last snapshot has failed, so %s: "+
		`%s: see "Snapshots fail" in docs/recovery.md`, harm, s.SnapshotFailure)
	undigested := h.counts.undigested.Load()
	show(lasting.Digest, undigested != nil, "its last digest has failed, so its state is not compared: %v: "+
		"correct the machine's Snapshot", causeOf(undigested))
	unfetched := h.counts.unfetched.Load()
	show(lasting.Fetch, unfetched != nil && s.NeedsImage, "its last fetch of a snapshot has failed: %v: "+
		"check that peer, the link to it, and the room on this disk", causeOf(unfetched))
	differing := h.part.Differing()
	show(lasting.Differs, len(differing) > 0, "its results or its state differ from those of %v: see "+
		`"replicas differ" in its log, and "When something fails" in docs/machines.md`, differing)
	show(lasting.Disputed, s.ImagesDiffer, "the snapshots of the replicas differ, so none can catch up by "+
		`one: see "snapshots differ" in its log`)
	show(lasting.Version, s.Awaits != "", "a new version, or the beginning of terms and time, waits for %s: "+
		"start, upgrade or remove them", s.Awaits)
	show(lasting.Clock, s.ClockOffset != 0, "its clock differs from those of the members by %v: "+
		"synchronize the clocks", s.ClockOffset.Round(time.Millisecond))
	show(lasting.TimeAhead, s.TimeAhead > 0, "the agreed time is %v ahead of the clocks, and stands still: "+
		`see "When the time is ahead" in docs/terms.md`, s.TimeAhead.Round(time.Millisecond))
	if !s.NeedsImage {
		h.counts.unfetched.Store(nil)
	}
}

// harmWithoutSnapshot says what follows if the replica cannot write a snapshot. It is empty if nothing needs
// one. It runs on the event loop.
func (h *host) harmWithoutSnapshot() string {
	if h.part.DropsBehindImages() {
		return "its history grows"
	}
	if lacking := h.part.Lacking(); len(lacking) > 0 {
		return fmt.Sprintf("%v cannot catch up from it", lacking)
	}
	if h.counts.refused.Load() != nil {
		return "it gives no backup"
	}
	return ""
}

// digested is state.Config.Digested.
func (h *host) digested(err error) {
	if err == nil {
		h.counts.undigested.Store(nil)
	} else if h.counts.undigested.Swap(&err) == nil {
		h.node.Log().WithError(err).Warn("a digest has failed: the state is not compared until one succeeds")
	}
}

// noteBackup tells Status and the log how the snapshot of a backup has ended. The backup may be sent as it
// is written, and its receiver then sees only that it breaks off. The failures of the caller do not count.
func (h *host) noteBackup(ctx context.Context, to *mindedWriter, err error) {
	switch {
	case err == nil:
		h.counts.refused.Store(nil)
	case !to.failed && ctx.Err() == nil && h.Err() == nil && !h.stranded():
		h.counts.refused.Store(&err)
		h.node.Log().WithError(err).Warn("writing a snapshot has failed, and so has a backup: " +
			"correct the machine")
	}
}

// mindedWriter remembers whether a write has failed.
type mindedWriter struct {
	io.Writer
	failed bool
}

// Write implements io.Writer.
func (m *mindedWriter) Write(p []byte) (int, error) {
	n, err := m.Writer.Write(p)
	m.failed = m.failed || err != nil
	return n, err
}

// causeOf returns the text of a stored error, or "" for nil.
func causeOf(stored *error) string {
	if stored == nil {
		return ""
	}
	return (*stored).Error()
}
