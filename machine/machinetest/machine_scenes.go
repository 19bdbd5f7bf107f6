package machinetest

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"time"

	"paxon/machine/state"
	"paxon/register"
	"paxon/sim"
	"paxon/tob"
)

// A machine may fill a part of its state only under a later version, or read it only once a lease has ended.
// So CheckMachine applies the commands in several scenes. It checks a scene only if that has results of its
// own.

// scene is the version and the times of the commands of a trial.
type scene struct {
	version uint32
	late    bool // The second pass through the commands comes a month after the first.
}

// command is the i-th command of the trial.
func (t *trial) command(i int) state.Command {
	const step, month = time.Millisecond + time.Nanosecond, 32 * 24 * time.Hour
	now := time.Date(2030, time.March, 4, 5, 6, 7, 0, time.UTC).Add(time.Duration(i+1) * step)
	if t.scene.late && i >= len(t.commands) {
		now = now.Add(month)
	}
	return state.Command{
		Bytes: bytes.Clone(t.commands[i%len(t.commands)]), Time: now, Version: t.scene.version,
		At: tob.Position{Instance: register.Instance(i + 1)},
	}
}

// scenes returns the trials that are worth a check. The receiver has version 0, and its results.
func (t *trial) scenes() (all []*trial) {
	newest := t
	for _, version := range []uint32{1, 2, 3, 4, 5, 6, 7, 8, math.MaxUint32} {
		next := t.in(scene{version: version})
		panicked, _ := sim.Guard(next.record)
		if panicked == nil && next.differs(t) && next.differs(newest) && next.showsState() {
			newest = next
		}
	}
	if newest != t && t.showsState() { // A program with a FirstVersion may reject version 0.
		all = append(all, t)
	}
	all = append(all, newest)
	late := t.in(scene{version: newest.scene.version, late: true})
	if late.record(); late.differs(newest) && late.showsState() {
		all = append(all, late)
	}
	return all
}

// in returns a trial of the same commands in another scene.
func (t *trial) in(s scene) *trial {
	other := t.with(t.commands)
	other.scene = s
	return other
}

// record gives the commands to the first machine of the trial. It sets the expected results, so it cannot
// fail.
func (t *trial) record() { _ = t.apply(t.empty(), 0, t.length()) }

func (t *trial) differs(other *trial) bool {
	return !slices.EqualFunc(t.results, other.results, bytes.Equal) || !slices.Equal(t.digests, other.digests)
}

// showsState reports whether the trial notices an image without content, at one of a few cuts.
func (t *trial) showsState() bool {
	for cut := len(t.commands); cut > 0; cut -= t.stride() {
		if t.shows(cut) {
			return true
		}
	}
	return false
}

// explain adds the scene to an error, unless it is the first one.
func (s scene) explain(err error) error {
	if s.version > 0 {
		err = fmt.Errorf("%w (with Command.Version %d)", err, s.version)
	}
	if s.late {
		err = fmt.Errorf("%w (the commands came a second time, a month later)", err)
	}
	return err
}
