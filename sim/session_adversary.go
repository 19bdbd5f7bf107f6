package sim

import (
	"math/rand/v2"
	"strconv"
	"time"

	"paxon/process"
)

// Adversary intervenes in a Session at random. Each seed has its own mixture of interventions, and leaves
// some kinds out, so that rare mixtures occur.
type Adversary struct {
	session *Session
	random  *rand.Rand
	moves   []func() // Each as often as it is likely.
	pace    int      // The most events between two moves.
}

// NewAdversary makes the adversary of a seed.
func NewAdversary(s *Session, seed uint64) *Adversary {
	a := &Adversary{session: s, random: rng(seed, 9)}
	a.pace = (1 + a.random.IntN(6)) * len(s.world.all)
	a.moves = []func(){a.restart}
	for _, move := range []func(){a.crash, a.restart, a.lose, a.hold, a.reorder, a.cut, a.wait} {
		for range a.random.IntN(2) * (1 + a.random.IntN(3)) {
			a.moves = append(a.moves, move)
		}
	}
	return a
}

// Move tries an intervention, or a few that belong together, and lets some events happen.
func (a *Adversary) Move() {
	if a.random.IntN(4) == 0 {
		a.call(a.anyone())
	} else {
		a.fault()
	}
	a.pass(a.random.IntN(2) * a.random.IntN(a.pace))
}

func (a *Adversary) fault() { a.moves[a.random.IntN(len(a.moves))]() }

// ambush makes a process call an operation, often cut off from some others. Faults come right after a process
// has sent a message. It returns the process that was cut off last, which knows least, or any.
func (a *Adversary) ambush(p process.ID) (ignorant process.ID) {
	s := a.session
	for range max(1, len(s.world.all)/2) {
		ignorant = a.anyone()
		a.try(Intervention{Act: ActCut, Links: []Link{{p, ignorant}, {ignorant, p}}})
	}
	a.call(p)
	end := s.world.now + Calm*time.Duration(6-a.random.IntN(2)*a.random.IntN(6))
	odds := 2 << a.random.IntN(4)
	for s.Ended() == nil {
		if next := s.agenda.first(); next == nil || next.At >= end+Calm {
			break
		}
		sent := s.world.messages
		if a.pass(1); s.world.messages > sent && a.random.IntN(odds) == 0 {
			a.fault()
		}
	}
	return ignorant
}

func (a *Adversary) pass(events int) {
	for s := a.session; (events > 0 || s.TalksToItself()) && s.Step(); events-- {
	}
}

// try does an intervention if that is possible.
func (a *Adversary) try(i Intervention) {
	if a.session.Do(i) == nil {
		a.pass(0)
	}
}

func (a *Adversary) anyone() process.ID {
	return process.ID(1 + a.random.IntN(len(a.session.world.all)))
}

// call calls an operation. The process often takes itself for the leader, which saves the wait for Ω.
func (a *Adversary) call(p process.ID) {
	s := a.session
	if calls := s.Calls(); len(calls) > 0 {
		c := calls[a.random.IntN(len(calls))]
		i := c.At(p)
		if c.Payload {
			i.Payload = s.NextValue()
		}
		if c.Round {
			i.Round = max(1, s.NextRound()-uint64(a.random.IntN(2)*a.random.IntN(int(s.NextRound()))))
		}
		if c.To {
			i.To = a.anyone()
		}
		a.try(i)
	}
	if s.Elects() && s.elected[p] != p && a.random.IntN(8) > 0 {
		a.try(Intervention{Act: ActElect, Process: p, To: p})
	}
}

// NextValue is a short value that no intervention by hand has had: X, Y, Z, and so on.
func (s *Session) NextValue() string {
	const letters = "XYZUVW"
	used := map[string]bool{}
	for n := range s.done {
		used[s.done[n].Payload] = true
	}
	for n := 0; ; n++ {
		value := string(letters[n%len(letters)])
		if n >= len(letters) {
			value += strconv.Itoa(1 + n/len(letters))
		}
		if !used[value] {
			return value
		}
	}
}

// crash crashes a process, or recovers one.
func (a *Adversary) crash() {
	if p := a.anyone(); a.session.world.Host(p).up {
		a.try(Intervention{Act: ActCrash, Process: p, Kept: a.random.IntN(1 + a.session.Unsynced(p))})
	} else {
		a.try(Intervention{Act: ActStart, Process: p})
	}
}

// restart crashes and recovers a process, often the one that has just done something.
func (a *Adversary) restart() {
	p := a.session.Last().To
	if p == 0 || a.random.IntN(3) == 0 {
		p = a.anyone()
	}
	a.try(Intervention{Act: ActCrash, Process: p})
	a.try(Intervention{Act: ActStart, Process: p})
}

func (a *Adversary) lose() { a.aim(ActLoss) }
func (a *Adversary) hold() { a.aim(ActHold) }
func (a *Adversary) wait() { a.pass(a.random.IntN(6 * a.pace)) }

func (a *Adversary) reorder() { a.aim([]Act{ActNow, ActNow, ActMove, ActCopy}[a.random.IntN(4)]) }

// aim does an act to a coming event, seldom to a timer. An event that is held back happens instead.
func (a *Adversary) aim(act Act) {
	timers := a.random.IntN(6) == 0
	var all []*item
	for _, it := range a.session.agenda.open() {
		if timers || it.Source != OfClock {
			all = append(all, it)
		}
	}
	if len(all) == 0 {
		return
	}
	it := all[a.random.IntN(len(all))]
	if it.Held {
		act = ActNow
	}
	i := a.session.Aim(act, it.Coming)
	if act == ActMove {
		i.Place = a.random.IntN(len(all))
	}
	a.try(i)
}

// cut cuts or mends the links between two processes, or does the same to a shared disk.
func (a *Adversary) cut() {
	s, p, q := a.session, a.anyone(), a.anyone()
	i, broken := Intervention{Act: ActCut, Links: []Link{{p, q}, {q, p}}}, s.world.Broken(p, q)
	if p == q && s.schedule.Disks > 0 {
		i = Intervention{Act: ActVanish, Disk: 1 + a.random.IntN(s.schedule.Disks)}
		broken = s.world.Disks.Gone(i.Disk - 1)
	}
	if broken {
		i.Act = ActMend
	}
	a.try(i)
}
