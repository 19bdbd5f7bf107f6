package service

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/process"
	"paxon/sim"
)

// restore is a call of Restore in a run.
type restore struct {
	at            process.ID
	time          time.Duration
	before, after int // How many entries the server's state stands for.
}

// pointAtSnapshot adds to the flaw which state the first faulty Restore of the run has lost, if there is one.
func (r *run) pointAtSnapshot() {
	if r.flaw.stack != "" {
		return
	}
	for _, e := range r.restores {
		var lost []string
		_, _ = sim.Guard(func() { lost = r.lostBy(e) }) // After a panic, the verdict does without.
		if len(lost) == 0 {
			continue
		}
		r.flaw.text += fmt.Sprintf("\n\nAt %s, %v has restored a snapshot in place of the log up to "+
			"entry %d. That does not give it the state that applying those entries gives. "+
			"The fields that differ are below the events.", millis(e.time), e.at, e.after)
		r.flaw.detail = strings.Join(lost, "\n")
		r.flaw.asks("Does Snapshot return these fields, and does Restore replace them?",
			"A snapshot stands for entries that the server never sees. It needs all that Apply remembers.")
		return
	}
}

// lostBy describes the first fields in which a Restore differs from applying the entries. It repeats both on
// new servers that get no requests. So the fields that only note a server's own clients do not differ.
func (r *run) lostBy(e restore) (lost []string) {
	const most = 3
	applied, restored := r.replayed(e.at, e.after), r.replayed(e.at, e.before)
	restored.part.Restore(r.cloned("a snapshot", applied.part.Snapshot()))
	got := fieldsOf(restored.part)
	for _, want := range fieldsOf(applied.part) {
		has := field{} // The field is missing if a pointer on its path is nil.
		if n := slices.IndexFunc(got, func(f field) bool { return f.path == want.path }); n >= 0 {
			has = got[n]
		}
		if len(lost) < most && has.String() != want.String() {
			lost = append(lost, fmt.Sprintf("%s\n  after Apply:    %s\n  after Restore:  %s",
				want.path, want.brief(), has.brief()))
		}
	}
	return lost
}

// replayed makes a server beside the run, which has applied the first entries of the log.
func (r *run) replayed(id process.ID, entries int) *server {
	s := &server{run: r, id: id, mute: true}
	s.part = r.parts.NewServer(s)
	for _, entry := range r.log[:entries] {
		s.part.Apply(r.cloned("an entry", entry.value))
	}
	return s
}
