package replica

// The first snapshot is due after Config.ImageBytes of history, which may take months. A program whose state
// cannot be written must learn that sooner: in its tests, and at the first replica that runs a new build. So
// a replica tries a snapshot without storing it, twice after each start and after each rise of the version.
//
// The first trial finds the types that cannot be written. The second finds the values that only commands
// make. Nothing is stored, so an earlier build never meets a snapshot that it would not have met anyway.
//
// A build that has restored a snapshot of its own needs no trial: it has shown that it can write the state.

// Trier is a Worker that can try a snapshot.
type Trier interface {
	// Try captures and writes an image, and stores nothing.
	Try(done func(ok bool))
}

// trialEntries is the distance between the two trials.
const trialEntries = 1000

// trials is the state of trying snapshots.
type trials struct {
	version uint32 // It is in force.
	passed  int    // So many trials have passed with that version.
	after   uint64 // The next trial waits until more entries are applied.
	pause   pause
}

func (t *trials) due(v view) bool { return t.passed < 2 && v.applied.Entries > t.after }

// passTrial notes that the state of a view could be written, by a trial or for a stored image.
func (p *Part) passTrial(v view) {
	t := &p.trials
	if _, tries := p.worker.(Trier); tries && t.due(v) {
		t.passed, t.after = t.passed+1, v.applied.Entries+trialEntries-1
	}
}

// tryIfDue begins a trial if one is due. It lets a replica catch up first. It leaves out a Durable machine,
// which must not read its whole database at each start, and a replica whose real snapshots fail.
func (p *Part) tryIfDue(v view) {
	t := &p.trials
	w, tries := p.worker.(Trier)
	if !tries || v.durable() || v.applied.Next < v.next {
		return
	}
	if version := v.applied.Agreed.Version; version != t.version {
		if t.version = version; t.passed > 0 { // The next command has the new version.
			t.passed, t.after = 0, v.applied.Entries
		}
	}
	if v.applied.Proven && t.pause.length == 0 { // Only a success ends the warning of a failed trial.
		t.passed = 2
	}
	if p.busy || !t.due(v) || t.pause.lasts() || p.pause.length > 0 {
		return
	}
	p.busy = true
	w.Try(func(ok bool) {
		if t.pause = p.pauseAfter(t.pause, ok); ok {
			p.passTrial(v)
		}
		p.idle()
	})
}
