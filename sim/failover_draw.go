package sim

import (
	"math/rand/v2"
	"time"

	"paxon/internal/ids"
	"paxon/process"
)

// upsetting is the part of a run that draws its settings of failover, and its Upsets. It has a random source
// of its own.
type upsetting struct {
	*runner
	dice
}

// dice are the random source of one part of a run.
type dice struct{ draws *rand.Rand }

// drawFailover gives a run failover, if its seed has that.
func (r *runner) drawFailover(seed uint64) {
	if r.config.FailsOver(seed) {
		r.upsets = &upsetting{r, dice{rng(seed, 13)}}
	}
}

func (d dice) oneIn(n int) bool { return d.draws.IntN(n) == 0 }

// upTo draws a time above 0.
func (d dice) upTo(most time.Duration) time.Duration {
	return 1 + time.Duration(d.draws.Int64N(int64(most)))
}

// sometime does something before the faults heal, up to so many times.
func (u *upsetting) sometime(most int, do func()) {
	for range 1 + u.draws.IntN(most) {
		u.world.At(u.upTo(u.config.Duration)-1, do)
	}
}

// scheduleUpsets puts the settings and the upsets on the calendar. It must come before the starts.
func (u *upsetting) scheduleUpsets() {
	if u == nil {
		return
	}
	u.drawSettings()
	kinds := u.config.upsets()
	if kinds.Pauses && u.oneIn(3) { // Slow links make followers so patient that they depose no leader.
		u.faults.latency = time.Millisecond
	}
	if kinds.Hints && !u.oneIn(4) {
		u.world.fallen = u.hintAbout
	}
	if kinds.Hints && !u.oneIn(3) {
		u.hintFalsely(time.Duration(20<<u.draws.IntN(3)) * time.Millisecond)
	}
	if kinds.Stops && u.oneIn(2) {
		u.sometime(4, func() { u.stop(u.victim(), u.upTo(60*time.Millisecond)) })
	}
	if kinds.Pauses && !u.oneIn(3) {
		u.sometime(6, u.pauseSome)
	}
}

// drawSettings gives most runs the default setting. In a quarter, the processes differ, and change their
// settings at a restart, as in an upgrade or its reversal.
func (u *upsetting) drawSettings() {
	set := func(p process.ID, setting string) {
		u.record.note(Intervention{Act: ActFailover, Process: p, Message: setting})
		u.world.set(p, setting)
	}
	if u.oneIn(8) {
		set(0, byHints)
	} else {
		set(0, byDoubt)
	}
	if u.oneIn(4) {
		set(u.one(u.founders()), byTimeout)
		u.sometime(3, func() {
			set(u.one(u.world.all), []string{byTimeout, byHints, byDoubt}[u.draws.IntN(3)])
		})
	}
}

func (u *upsetting) one(of []process.ID) process.ID { return of[u.draws.IntN(len(of))] }

// victim is some process, and more often than not a leader.
func (u *upsetting) victim() process.ID {
	p := u.one(u.present())
	if leader := u.world.Host(p).elects(); leader != 0 && int(leader) <= len(u.world.all) && !u.oneIn(3) {
		return leader
	}
	return p
}

// elects is the leader as a process sees it, 0 if it sees none or has no election.
func (h *Host) elects() process.ID {
	if a, has := h.actor.(interface{ Leader() (process.ID, bool) }); has {
		return orZero(a.Leader())
	}
	return 0
}

// orZero is the output of a leader election, 0 for no leader.
func orZero(leader process.ID, elected bool) process.ID {
	if !elected {
		return 0
	}
	return leader
}

// hint gives a process a hint about another one. Each is recorded, so that a replay has the same events.
func (u *upsetting) hint(p, about process.ID) {
	u.record.note(Intervention{Act: ActHint, Process: p, From: about})
	u.world.Hint(p, about)
}

// hintAbout tells most processes soon that one has crashed. A hint may overtake its last messages.
func (u *upsetting) hintAbout(crashed process.ID) {
	for _, p := range u.world.all {
		if p != crashed && u.world.Host(p).up && !u.oneIn(8) {
			u.world.At(u.upTo(2*u.faults.latency), func() { u.hint(p, crashed) })
		}
	}
}

// hintFalsely gives hints until the run ends, after pauses up to a length. Once the faults have healed, there
// are many in each stretch.
func (u *upsetting) hintFalsely(pause time.Duration) {
	if len(u.world.all) == 1 {
		return
	}
	if u.healed {
		pause = stretch / 8
	}
	u.world.At(u.upTo(pause), func() {
		about := u.victim()
		others := ids.Without(u.present(), []process.ID{about})
		if len(others) == 0 {
			others = allBut(u.world.all, about)
		}
		u.hint(u.one(others), about)
		u.hintFalsely(pause)
	})
}

// pauseSome pauses one process or all of them, once or several times in a row.
func (u *upsetting) pauseSome() {
	some := []process.ID{u.victim()}
	if u.oneIn(6) {
		some = u.present()
	}
	times, length, runs := 1, u.upTo(20*time.Millisecond<<u.draws.IntN(3)), u.upTo(5*time.Millisecond)
	if u.oneIn(3) { // They limp.
		times += u.draws.IntN(8)
	}
	i := Intervention{Act: ActPause, For: length}
	if u.oneIn(2) {
		i.Message = timersFirst
	}
	for after := time.Duration(0); times > 0 && u.world.now+after < u.config.Duration; times-- {
		u.world.At(after, func() {
			for _, i.Process = range some {
				if !u.healed {
					u.record.note(i)
					u.world.Pause(i.Process, i.For, i.Message == timersFirst)
				}
			}
		})
		after += length + runs
	}
	if u.config.Broadcasts > 0 && u.oneIn(2) { // Only a follower that waits doubts its leader.
		u.world.At(0, u.broadcast)
	}
}
