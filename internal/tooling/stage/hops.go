package stage

import (
	"slices"
	"time"

	"paxon/process"
)

// The messages of an episode travel in lockstep. In one hop, each message in flight arrives or stays behind.
const (
	hopTime      = time.Millisecond
	hopsPerPhase = 2                // The requests, and their answers.
	leastHops    = 2 * hopsPerPhase // Of an episode: a read and a write.
	mostHops     = 6 * hopsPerPhase // Of an episode whose processes go on sending.

	quickPut = hopTime / 8     // Several in a row end within their hop.
	instant  = time.Nanosecond // The beginning of a hop, in which slow Puts end.
)

// circle says who hears whom in a hop. The audience hears itself and the proposers, and these hear the
// audience.
type circle struct {
	proposer, rival process.ID // The rival is 0 if there is none.
	rivalBegins     int        // In this hop.
	audience        []process.ID
	resumed         bool // The messages that stayed behind are heard as new ones are.
	steady          bool // The audience is the same in all hops.
}

func (c circle) hears(m *message) bool {
	from, to := slices.Contains(c.audience, m.from), slices.Contains(c.audience, m.to)
	return from && to || from && c.proposes(m.to) || to && c.proposes(m.from)
}

func (c circle) proposes(p process.ID) bool { return p == c.proposer || p == c.rival }

// Disk is chooser. Shared disks are process 0, so they are slow when no process is.
func (s *story) Disk(p process.ID) time.Duration {
	if s.stall.strikes(p) {
		return stallTime
	}
	if p == s.slow && s.happens(evenly) {
		return time.Duration(1+s.random.IntN(mostHops)) * hopTime
	}
	return quickPut
}

// travel plays the hops of an episode.
func (s *story) travel(c circle, most int) {
	isNew := func(m *message) bool { return m.hop == 0 }
	for hop := 1; hop <= most && !s.failed(); hop++ {
		if hop > leastHops && !slices.ContainsFunc(s.messages, isNew) {
			return
		}
		if hop == c.rivalBegins {
			s.propose(c.rival)
		}
		beginsPhase := hop%hopsPerPhase == 1
		if hop > 1 && !c.steady && (beginsPhase || s.happens(rarely)) {
			c.audience = s.nextAudience(c.audience)
		}
		s.deliver(s.dueMessages(hop, c))
		if s.happens(s.style.restartMidway) {
			s.powerCycle(s.anyone())
		}
		s.elapse(hopTime - instant)
	}
}

// nextAudience is one process, another quorum, or the same audience.
func (s *story) nextAudience(same []process.ID) []process.ID {
	switch {
	case s.happens(s.style.narrow):
		s.lone = s.anyone()
		return []process.ID{s.lone}
	case s.happens(mostly):
		return s.anyAudience()
	}
	return same
}

// dueMessages draws the messages that arrive in a hop, in their order. The next call reuses the list.
func (s *story) dueMessages(hop int, c circle) []*message {
	fifo := !s.assumptions.Reordering // A link then delivers all its messages, or none.
	echo, stray := s.happens(s.style.echo), s.happens(s.style.stray)
	due := s.due[:0]
	for _, m := range s.messages {
		var arrives bool
		if m.hop == 0 || fifo || c.resumed && !m.doubled {
			arrives = c.hears(m)
		} else {
			arrives = echo && m.hop == hop || stray && s.happens(sometimes)
		}
		if arrives && s.IsUp(m.to) {
			due = append(due, m)
		}
	}
	s.leaveBehind(hop)
	if !fifo {
		s.random.Shuffle(len(due), func(i, j int) { due[i], due[j] = due[j], due[i] })
	}
	s.due = due
	return due
}

// leaveBehind makes the new messages old ones of a hop.
func (s *story) leaveBehind(hop int) {
	for _, m := range s.messages {
		if m.hop == 0 {
			m.hop = hop
		}
	}
}

// deliver gives the processes the inputs of a hop: the ends of slow Puts, and then the messages. A duplicate
// of each message stays behind if old messages return in this run.
func (s *story) deliver(due []*message) {
	oldOnesReturn := s.assumptions.Reordering && (s.style.echo != never || s.style.stray != never)
	repeat := s.happens(s.style.repeat)
	s.holdTurns(s.happens(s.style.batch))
	s.elapse(instant)
	for _, m := range due {
		if s.violated() {
			break
		}
		i := slices.Index(s.messages, m)
		mayDouble := s.assumptions.Duplicates && m.from != m.to && !m.doubled
		if mayDouble && repeat {
			s.arrive(i, true)
		}
		m.doubled = mayDouble && oldOnesReturn
		s.arrive(i, m.doubled)
	}
	s.releaseTurns()
}

// elapse lets storage and clocks go on for some time.
func (s *story) elapse(d time.Duration) {
	over := false
	s.World.At(d, func() { over = true })
	for n := 0; n < mostIdle*s.window() && !over && !s.violated(); n++ {
		s.World.Step()
	}
}
