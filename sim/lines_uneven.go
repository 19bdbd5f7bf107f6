package sim

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/process"
	"paxon/tob"
)

// A run of UnevenLinks has a healthy quorum, and stragglers whose faults last. Its time has 16 parts:
//
//	1        some stragglers go away
//	2 to 7   long messages make a backlog
//	8        those stragglers return, and the leader may freeze; the operator may stop a further process
//	9        the operator may remove a straggler while the lines are full; that adds 16 parts
const (
	unevenParts = 16
	// unevenQueue holds any backlog of the run. No other run has it, so it marks the schedule.
	unevenQueue = 1_000_000
	// unevenRate is the bytes a second that a healthy line carries for each peer.
	unevenRate = 200_000
	// unevenWindow is the widest window of such a run, and floodBytes the length of a message of its flood.
	unevenWindow, floodBytes = 16, 8000
)

// straggling draws such a run.
type straggling struct {
	*runner
	dice
	stragglers []process.ID
	others     []process.ID // The other founders.
	part       time.Duration
	removes    bool
}

// drawUneven gives a run only the faults of stragglers. The first processes rank first, so half of the runs
// begin with them.
func (r *runner) drawUneven(seed uint64) {
	c := &r.config
	c.Faults, c.Upsets, c.Together, c.Aim, c.Duration = Faults{}, &Upsets{}, 0, AimNone, 6*c.Duration
	s := &straggling{runner: r, draws: rng(seed, 23), part: max(tick, c.Duration/unevenParts)}
	if s.removes = c.Edited(seed) && s.oneIn(2); s.removes {
		c.Duration *= 2
	}
	c.Steps = max(c.Steps, 12*c.Steps) // The run may be so many times as long.
	r.uneven, r.faults = s, c.Faults.draw(s.draws)
	order := s.draws.Perm(c.Processes)
	if s.oneIn(2) {
		slices.Sort(order)
	}
	for k, i := range order {
		if k < (c.Processes-1)/2 {
			s.stragglers = append(s.stragglers, process.ID(i+1))
		} else {
			s.others = append(s.others, process.ID(i+1))
		}
	}
}

// drawLines gives some stragglers a thin line. A run with edits has one spare, which has such a line too.
func (s *straggling) drawLines() {
	if s.edits != nil {
		s.edits.spares, s.edits.budget = min(s.edits.spares, 1), 0
	}
	n := s.config.Processes + s.edits.spareCount()
	rate := unevenRate * s.plan.relaxed.copies(n)
	s.lines = slices.Repeat([]Line{{rate*(n-1) + idleRate(n), rate*(n-1) + idleRate(n), unevenQueue}}, n)
	for i := range s.lines {
		if i >= s.config.Processes || slices.Contains(s.stragglers, process.ID(i+1)) && s.oneIn(3) {
			s.lines[i].Down = rate/4 + idleRate(n)
		}
	}
}

// widen gives the limits the proportions of a real process: a few instances hold a long backlog.
func (s *straggling) widen(l *tob.Limits) {
	l.Window = unevenWindow >> (s.draws.IntN(4) / 3 * 2)
	l.Payload, l.PendingBytes, l.Batch, l.Update = 1<<16, 1<<18, 1<<12, 1<<13
	l.Ahead, l.CheckpointBytes, l.ClientIdle, l.Clients = 4*l.Window, 1<<16, 10_000, 100
}

func (s *straggling) schedule() {
	part, sender := s.part, s.others[0]
	if s.edits.spareCount() > 0 {
		nonVoter := process.ID(s.config.Processes + 1)
		s.world.At(part/2, func() {
			if s.edits.edit(sender, tob.Edit{Learn: []process.ID{nonVoter}}) {
				s.edits.join(nonVoter)
			}
		})
	}
	for _, p := range s.stragglers {
		if l := s.lines[p-1]; l.Down == l.Up || s.oneIn(3) {
			s.straggle(p, part)
		}
	}
	for at, distance := 2*part, part/time.Duration(1+s.draws.IntN(3)); at < 7*part; at += distance {
		s.send(at, sender, min(int(unevenRate*distance/time.Second), 1<<15))
	}
	for at := 8*part + part/4; at < s.config.Duration; at += part / 2 {
		s.send(at, s.others[s.draws.IntN(len(s.others))], 0)
	}
	switch {
	case s.removes:
		s.world.At(8*part, s.flood)
		s.world.At(9*part, func() { s.edits.edit(sender, tob.Edit{Remove: s.stragglers[:1]}) })
	case s.oneIn(3):
		at := 8*part + s.within(part<<(2*s.draws.IntN(2)))
		s.plot(at, Intervention{Act: ActCrash, Process: s.others[len(s.others)-1]})
	}
}

// flood keeps the lines full until the removal has ended. It offers five times what they carry. A quorum of
// acceptors pushes back, but shared disks have no line. So the flood also ends once a healthy process has a
// backlog of two windows. Its bytes would otherwise need longer than Config.Bound.
func (s *straggling) flood() {
	swamped := func(to process.ID) bool {
		return slices.ContainsFunc(s.world.all, func(from process.ID) bool {
			return s.world.lines.between(from, to).waiting > 2*unevenWindow*floodBytes
		})
	}
	if !s.healed && !s.edits.left[s.stragglers[0]] && !slices.ContainsFunc(s.others, swamped) {
		s.send(0, s.others[0], floodBytes)
		s.world.At(heartbeatInterval, s.flood)
	}
}

// straggle draws the fault of a straggler.
func (s *straggling) straggle(p process.ID, part time.Duration) {
	rest := allBut(s.world.all, p)
	faults := []Intervention{
		{Act: ActCrash, Process: p},
		{Act: ActPause, Process: p},
		{Act: ActCut, Links: linksOf(p, rest)},
		{Act: ActCut, Links: slices.DeleteFunc(linksOf(p, rest), func(l Link) bool {
			return l.To != rest[0] && s.oneIn(2)
		})},
	}
	i := faults[s.draws.IntN(len(faults))]
	switch s.draws.IntN(5) {
	case 0, 1: // It returns far behind.
		i.For = 7 * part
		s.plot(part, i)
	case 2, 3: // It fails while others have a backlog.
		if s.oneIn(2) {
			i = Intervention{Act: ActPause, Process: p}
		}
		i.For = max(part, s.config.Duration-8*part)
		s.plot(8*part, i)
	default: // It restarts again and again.
		for at := 2 * part; at < s.config.Duration; at += 2 * part {
			s.plot(at, Intervention{Act: ActCrash, Process: p, For: 1 + s.within(2*part)})
		}
	}
}

func (s *straggling) send(at time.Duration, p process.ID, padding int) {
	s.sent++
	payload := fmt.Sprintf("m%d", s.sent) + strings.Repeat(".", padding)
	s.plot(at, Intervention{Act: ActBroadcast, Process: p, Payload: payload})
}

// plot puts an intervention on the calendar.
func (s *straggling) plot(at time.Duration, i Intervention) {
	s.world.At(at, func() {
		s.record.note(i)
		(&player{runner: s.runner}).happen(i)
	})
}
