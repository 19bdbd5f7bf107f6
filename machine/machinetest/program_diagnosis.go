package machinetest

import (
	"bytes"
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"time"

	"paxon/sim"
)

// A replica that differs shows no cause. The diagnosis finds one by experiments without a cluster. Each
// applies the commands of the run, and changes one circumstance.

// trials is how often an experiment is repeated to find the order of a map. Go swaps the two keys of a
// small map in one of eight iterations, so all trials miss that with a chance below 1e-14.
const trials = 256

// experiment calls do with a new reference that has some commands. The clock stands still, unless do sleeps.
// A panic is no finding.
func (s *subject) experiment(commands []command, do func(r *reference) *finding) (f *finding) {
	s.bubble(func() {
		_, _ = sim.Guard(func() {
			r := s.reference()
			defer r.machine.close()
			for _, c := range commands {
				r.extend(c)
			}
			f = do(r)
		})
	})
	return f
}

// diagnose returns the cause of the finding of a run, or that finding. It repeats experiments so many times.
func (s *subject) diagnose(o outcome, times int) *finding {
	if !o.finding.mistake.isDifference() {
		return o.finding
	}
	cause := s.experiment(o.commands, func(r *reference) *finding {
		tries := []func() *finding{
			func() *finding { return r.showAgain(times) },
			func() *finding { return r.applyAgain(times) },
			func() *finding { return r.restoreAgain(o.transfers, times) },
			r.applyOld,
		}
		if o.finding.mistake == Differs { // The clock stands still in the replays on disk.
			tries = append(tries,
				func() *finding { return r.applyLater(times) },
				func() *finding { return r.restoreLater(o.transfers) })
		}
		for _, try := range tries {
			if f := try(); f != nil {
				return f
			}
		}
		return nil
	})
	return cmp.Or(cause, o.finding)
}

// blame makes a difference the sign of a mistake. The text names the machine that differs.
func blame(f *finding, m Mistake, format string, args ...any) *finding {
	if f == nil {
		return nil
	}
	return &finding{m, fmt.Sprintf(format, args...) + " " + f.detail}
}

// with calls do with an empty machine.
func (r *reference) with(old bool, do func(m *specimen) *finding) *finding {
	m := r.subject.specimen(old)
	defer m.close()
	return do(m)
}

// showAgain looks at one state many times.
func (r *reference) showAgain(times int) *finding {
	for range times {
		if f := r.compare(r.machine); f != nil {
			return blame(f, Unseeded, "Show or Invariant, called twice on one machine, says that it")
		}
	}
	return nil
}

// applyAgain changes nothing.
func (r *reference) applyAgain(times int) *finding {
	for range times {
		if f := r.with(false, func(m *specimen) *finding { return r.follow(m, len(r.commands)) }); f != nil {
			return blame(f, MapOrder, "With the same commands at the same time, a second machine")
		}
	}
	return nil
}

// years is a time that changes each digit of the clock.
const years = 11*366*24*time.Hour + 45*24*time.Hour + 7*time.Hour + 61*time.Second + 1_001_001

// mostWaits keeps the clock of an experiment within its range.
const mostWaits = 10

// wait lets years pass. No machine may be open meanwhile, because its tickers would fire all the time.
func (r *reference) wait() {
	r.machine.close()
	r.subject.sleep(years)
}

// applyLater changes the time: by years before the first command, and by hours during the commands. These
// hours exceed those of a run. They pass once in small steps, and once in a single pause, which
// each repetition puts before another command.
func (r *reference) applyLater(times int) (f *finding) {
	hours := r.subject.duration()*fastestPace + time.Hour + 61*time.Second + 1_001_001
	for i := 0; f == nil && i < min(times, mostWaits); i++ {
		r.wait()
		f = r.with(false, func(m *specimen) (f *finding) {
			for f == nil && m.applied < len(r.commands) {
				r.subject.sleep(hours / time.Duration(len(r.commands)))
				if m.applied == (len(r.commands)/2+i)%len(r.commands) {
					r.subject.sleep(hours)
				}
				f = r.advance(m)
			}
			return f
		})
	}
	return blame(f, ReadsClock, "With the same commands at a later time, a second machine")
}

// restoreLater repeats the last Restores of a run, years after their images.
func (r *reference) restoreLater(transfers []transfer) *finding {
	for _, t := range slices.Backward(transfers[max(0, len(transfers)-mostWaits):]) {
		plain := transfer{captured: t.captured, written: t.captured}
		if f := r.transfer(plain, true); f != nil {
			return blame(f, ReadsClock, "A machine restores an image from %s at a later time, and",
				r.after(t.captured))
		}
	}
	return nil
}

// restoreAgain repeats each Restore of a run within the new version, with one of its circumstances at a time.
func (r *reference) restoreAgain(transfers []transfer, times int) *finding {
	for _, t := range slices.Backward(transfers) {
		plain := transfer{captured: t.captured, written: t.captured}
		late, used, of := plain, plain, "an image from "+r.after(t.captured)
		late.written, used.used = max(t.written, t.captured), t.used
		for range max(1, times/len(transfers)) {
			if f := r.transfer(plain, false); f != nil {
				return blame(f, LosesState, "An empty machine restores %s, and", of)
			}
		}
		if f := cmp.Or(
			blame(r.transfer(late, false), SharesState,
				"An empty machine restores %s that is written %s, and", of, r.after(late.written)),
			blame(r.transfer(used, false), KeepsState,
				"A machine with the state from %s restores %s, and", r.after(t.used), of),
		); f != nil {
			return f
		}
	}
	return nil
}

// transfer repeats a Restore within the new version, and applies the remaining commands. With later, years
// pass before the Restore.
func (r *reference) transfer(t transfer, later bool) *finding {
	return r.with(false, func(source *specimen) *finding {
		r.follow(source, t.captured)
		i, f := r.imageOf(source, t.written)
		if f != nil {
			return f
		}
		if later {
			source.close()
			r.wait()
		}
		return r.with(false, func(target *specimen) *finding {
			r.follow(target, t.used)
			f, fields := r.restore(target, i), ""
			if t.written == t.captured && !source.closed { // Close may change the fields.
				fields = strings.Join(differingFields(target.Machine, source.Machine), ", ")
			}
			if f == nil {
				f = r.follow(target, len(r.commands))
			}
			if f != nil && fields != "" {
				f.detail += "\nThese fields are wrong after Restore: " + fields + "."
			}
			return f
		})
	})
}

// imageOf captures an image, and writes it once the machine has so many commands.
func (r *reference) imageOf(m *specimen, written int) (i image, f *finding) {
	i = image{old: m.old, captured: m.applied}
	captured, f := m.capture()
	if f != nil {
		return i, f
	}
	r.follow(m, written)
	i.bytes, f = write(captured)
	return i, f
}

// applyOld changes the version, for the commands that the previous one can get.
func (r *reference) applyOld() *finding {
	if r.subject.Old == nil {
		return nil
	}
	version := r.subject.Version
	return r.with(true, func(old *specimen) *finding {
		for old.applied < len(r.commands) && r.commands[old.applied].Version < version {
			result := r.advance(old)
			if f := r.throughOld(old.applied); result == nil && f != nil {
				return blame(f, MixesImages, "Version %d restores an image of version %d, and writes one. "+
					"Version %[2]d restores that, and", version-1, version)
			}
			if f := cmp.Or(result, r.upgraded(old)); f != nil {
				return blame(f, IgnoresVersion, "While version %d is in force, version %d is expected to "+
					"act as version %[1]d does. But version %[1]d", version-1, version)
			}
		}
		return nil
	})
}

// upgraded compares the state of a machine of the previous version, through its image.
func (r *reference) upgraded(old *specimen) *finding {
	i, f := r.imageOf(old, 0)
	if f != nil {
		return f
	}
	return r.with(false, func(m *specimen) *finding {
		if f := r.restore(m, i); f != nil {
			return f
		}
		return r.follow(m, len(r.commands))
	})
}

// throughOld passes the state after so many commands through a machine of the previous version.
func (r *reference) throughOld(commands int) *finding {
	return r.with(false, func(m *specimen) *finding {
		r.follow(m, commands)
		i, f := r.imageOf(m, 0)
		if f != nil {
			return f
		}
		return r.with(true, func(old *specimen) *finding {
			if f := r.restore(old, i); f != nil {
				return f
			}
			return r.upgraded(old)
		})
	})
}

// shows reports whether the program can tell the states after some commands from an empty machine.
func (s *subject) shows(commands []command) bool {
	return s.experiment(commands, func(r *reference) *finding {
		for i, c := range commands {
			if f := r.with(false, func(m *specimen) *finding {
				if !reflect.DeepEqual(s.output(m, i), s.output(r.machine, i)) {
					return &finding{}
				}
				if m.apply(c); r.states[i+1] != r.states[0] || !bytes.Equal(m.result, r.results[i]) {
					return &finding{}
				}
				return nil
			}); f != nil {
				return f
			}
		}
		return nil
	}) != nil
}

// output is that of the read with some dice, or nil if the program has no reads.
func (s *subject) output(m *specimen, dice int) (output any) {
	if s.Read != nil {
		_, output = s.Read(rand.New(rand.NewPCG(uint64(dice), 1)), m.Machine)
	}
	return output
}
