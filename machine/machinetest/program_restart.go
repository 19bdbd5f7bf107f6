package machinetest

import (
	"bytes"
	"fmt"
	"slices"
)

// restarts is a replay in which a Durable machine restarts on its disk.
type restarts struct {
	*reference
	machine *specimen
	peer    *specimen       // It writes the images.
	outcome *outcome        // It gets the transfers, for the diagnosis.
	marks   []marked        // Open may return each of these: the last one before a Sync, and all later ones.
	given   map[string]bool // All marks.
	last    string          // It tells the last restart.
}

// marked is a mark, and the number of commands that it stands for.
type marked struct {
	mark    []byte
	applied int
}

// way is what comes before a restart.
type way uint64

const (
	withoutSync way = iota // The machine may lose its last writes.
	afterSync
	afterEmptyBatch
	afterRestore
	ways
)

func (w way) String() string {
	return [ways]string{
		withoutSync:     "without a Sync",
		afterSync:       "after a Sync",
		afterEmptyBatch: "after an ApplyAll without commands and a Sync",
		afterRestore:    "after a Restore, an ApplyAll without commands and a Sync",
	}[w]
}

// play applies all commands, and restarts after each stride of them. The dice choose the first way to a
// restart. The other ways follow in turn.
func (r *restarts) play(stride int, dice uint64) *finding {
	r.marks, r.given = []marked{{}}, map[string]bool{}
	for w := way(dice) % ways; r.machine.applied < len(r.commands); w = (w + 1) % ways {
		if f := r.goOn(w, min(r.machine.applied+stride, len(r.commands))); f != nil {
			return r.blame(f)
		}
		if f := r.restart(w); f != nil {
			return r.blame(f)
		}
	}
	return nil
}

// blame adds the last restart to a finding. A difference after a restart is a sign of lost state.
func (r *restarts) blame(f *finding) *finding {
	if r.last == "" {
		return f
	}
	if f.mistake == Differs {
		f.mistake = ForgetsState
	}
	return blame(f, f.mistake, "%s, and", r.last)
}

// goOn takes the machine to the state after so many commands.
func (r *restarts) goOn(w way, commands int) (f *finding) {
	if w == afterRestore {
		f = r.fetch(commands)
	}
	for f == nil && r.machine.applied < commands {
		f = r.apply(1)
	}
	if f == nil && (w == afterEmptyBatch || w == afterRestore) {
		f = r.apply(0)
	}
	if f != nil || w == withoutSync {
		return f
	}
	if err := r.machine.durable().Sync(); err != nil {
		return found(Fails, "gets an error from Sync: %v", err)
	}
	r.marks = r.marks[len(r.marks)-1:]
	return nil
}

// apply gives the machine a batch, and notes its mark.
func (r *restarts) apply(commands int) *finding {
	mark, f := r.advanceBy(r.machine, commands)
	r.marks = append(r.marks, marked{mark, r.machine.applied})
	r.given[string(mark)] = true
	return f
}

// fetch gives the machine the peer's image after so many commands.
func (r *restarts) fetch(commands int) *finding {
	if f := r.follow(r.peer, commands); f != nil {
		return f
	}
	i, f := r.imageOf(r.peer, commands)
	if f != nil {
		return f
	}
	r.outcome.transfers = append(r.outcome.transfers, transfer{image: i, used: r.machine.applied})
	if err := restore(r.machine.Machine, i.bytes); err != nil {
		return found(Fails, "gets an image, but %v", err)
	}
	r.machine.applied = commands
	return nil
}

// restart closes the machine, and opens another one on its disk. That one goes on from its mark.
func (r *restarts) restart(w way) *finding {
	m := r.machine
	r.last = fmt.Sprintf("restarts on its disk %s, %v", r.after(m.applied), w)
	m.close()
	m.Machine = r.subject.Reopen(m.Machine)
	m.closed = false
	if f := notDurable("Reopen", m.Machine); f != nil {
		return f
	}
	mark, err := m.durable().Open()
	if err != nil {
		return found(Fails, "gets an error from Open: %v", err)
	}
	i := slices.IndexFunc(r.marks, func(k marked) bool { return bytes.Equal(k.mark, mark) })
	if i < 0 {
		return found(LosesMark, "gets %s from Open: expected the last mark before the last Sync, or a "+
			"later one.", r.describe(mark))
	}
	m.applied = r.marks[i].applied
	return r.compare(m)
}

// describe tells a wrong mark, whose bytes mean nothing to a reader.
func (r *restarts) describe(mark []byte) string {
	switch {
	case len(mark) == 0:
		return "no mark"
	case r.given[string(mark)]:
		return "an older mark"
	default:
		return fmt.Sprintf("%d bytes that are no mark", len(mark))
	}
}
