package replica

import (
	"fmt"
	"slices"
	"time"

	"paxon/machine/state"
	"paxon/process"
)

// The agreed time is the latest stamp, so a stamp must not follow one wrong clock. A replica with a clock
// compares it with those of the members:
//
//	p3 → all  CLOCK(ask)     at the start, after a jump of its clock, and then every clockIntervals
//	p1 → p3   CLOCK(12:00)
//	p2 → p3   CLOCK(12:00)   the clock of p3 shows 15:00, so p3 stamps 12:00
//
// An answer goes on by the monotonic clock, so it outlasts its sender. Among liars the applier's rule needs
// several clocks itself, and nobody asks.

const (
	// clockTolerance is how far a clock may differ from the members' time, and still stamp.
	clockTolerance = time.Second
	// clockIntervals is the time between two comparisons. A replica that knows a leader also waits so long
	// for the answers to a first one.
	clockIntervals = 10
	// clocklessIntervals replaces that wait once a majority has answered, but some of it without a clock. A
	// majority of clocks may then never come, as in the upgrade of a cluster that has lost a process.
	clocklessIntervals = 2
	// lastReading bounds the reading of a clock, so that no sum overflows.
	lastReading = time.Duration(1<<63 - 1<<58)
)

// Clock is CLOCK. An answer repeats the question, and adds the reading of the sender's clock.
type Clock struct {
	Incarnation process.Incarnation // Of the asker.
	Asked       int64               // By its monotonic clock.
	Answers     bool
	Now         int64 // In nanoseconds since 1970, and at most 0 if the sender has no clock.
}

// WireTag implements wire.Tagged.
func (Clock) WireTag() uint16 { return 2120 }

func (Clock) isReplica() {}

func (m Clock) String() string { return fmt.Sprintf("CLOCK(answers=%t,now=%d)", m.Answers, m.Now) }

// clocks is the state of comparing clocks. Its times are monotonic ones.
type clocks struct {
	read     func() time.Duration // Nil if this replica compares none.
	compared func()
	ticks    int
	offset   time.Duration // The last reading of the own clock, less its time.

	settled bool          // Enough members have answered, or the wait for them is over.
	since   time.Duration // Answers to earlier questions settle nothing.
	waited  int           // For so long this replica has known a leader meanwhile.
	epoch   uint64        // Of the members for whose answers it has waited.
}

// answer is the last answer of a peer. Its clock has shown now between the times asked and came.
type answer struct {
	now, asked, came time.Duration
	current          bool // The peer has not restarted since.
}

// at bounds the clock of the peer at a later time.
func (a answer) at(t time.Duration) (low, high time.Duration) {
	return a.now + t - a.came, a.now + t - a.asked
}

// Clocks is the result of comparing the clock of a replica with those of the members. Its times count from
// 1970.
type Clocks struct {
	// Own is the clock of the replica. Checked is the same if that is right, and otherwise the time that a
	// majority of the witnesses has reached. Checked is zero while the replica waits for their answers.
	Own, Checked time.Duration
	// Witnesses counts the members with a known clock, perhaps with this replica.
	Witnesses int
}

// Ahead is how far an agreed time is beyond Checked. It is 0 if the tolerated differences explain that.
func (c Clocks) Ahead(agreed time.Duration) time.Duration {
	if c.Checked > 0 && agreed > c.Checked+2*clockTolerance {
		return agreed - c.Checked
	}
	return 0
}

// CompareClocks gives the part the clock that its host stamps with, as the time since 1970. The host calls it
// when the part is built, because peers ask before Start. Compared runs whenever Clocks may have changed.
func (p *Part) CompareClocks(read func() time.Duration, compared func()) {
	p.clocks.read = func() time.Duration { return min(max(read(), 1), lastReading) }
	p.clocks.compared = compared
}

// Clocks reads the clock, and checks it. The result is zero without CompareClocks.
func (p *Part) Clocks() (c Clocks) {
	if p.clocks.read == nil {
		return c
	}
	own, jumped := p.readClock()
	if c.Own = own; p.Askers() > 0 {
		return Clocks{Own: own, Checked: own}
	}
	if jumped && p.clocks.settled { // The other clocks may have jumped too.
		p.clocks.since = p.elapsed()
		p.compareAnew()
	}
	if !p.clocks.settled {
		return c
	}
	members := p.members()
	count, least, most := p.witness(own, members)
	switch few := count < min(len(members), 2); {
	case few && p.clocks.epoch != p.tob.Configurations.Latest().Epoch: // An edit has taken the witnesses.
		p.compareAnew()
		return c
	case count == 0: // A newcomer may know only members that have left.
		count, least, most = p.witness(own, nil)
	case few: // The own clock of a non-voter checks the only other one.
		count, least, most = p.witness(own, append(slices.Clip(members), p.net.Self()))
	}
	if c.Witnesses, c.Checked = count, own; own < least-clockTolerance || own > most+clockTolerance {
		c.Checked = least
	}
	return c
}

// compareAnew makes the stamps wait for the answers of the members, as after a start.
func (p *Part) compareAnew() {
	p.clocks.settled, p.clocks.waited = false, 0
	p.sendAll(p.question())
}

// members are those that vote and have a replica.
func (p *Part) members() []process.ID {
	return p.roles.KeepersOf(p.tob.Configurations.Latest().Members)
}

// witness counts the known clocks among some replicas, or all. A majority of them has reached a time between
// least and most.
func (p *Part) witness(own time.Duration, among []process.ID) (count int, least, most time.Duration) {
	lows, highs, now := make([]time.Duration, 0, 16), make([]time.Duration, 0, 16), p.elapsed()
	if among == nil || slices.Contains(among, p.net.Self()) {
		lows, highs = append(lows, own), append(highs, own)
	}
	for _, q := range p.peers {
		if a := q.clock; a.now > 0 && (among == nil || slices.Contains(among, q.id)) {
			low, high := a.at(now)
			lows, highs = append(lows, low), append(highs, high)
		}
	}
	majority := process.Majority(len(lows))
	return len(lows), process.Reached(majority, lows), process.Reached(majority, highs)
}

// readClock returns the own clock since 1970, and whether it has jumped since the last call.
func (p *Part) readClock() (own time.Duration, jumped bool) {
	own, before := p.clocks.read(), p.clocks.offset
	p.clocks.offset = own - p.elapsed()
	return own, (p.clocks.offset - before).Abs() > clockTolerance
}

// elapsed is the monotonic time. It checks the wall clock, so it must not follow that, as Now does on a real
// host. A host without any time counts intervals.
func (p *Part) elapsed() time.Duration {
	switch c := p.clock.(type) {
	case interface{ Steady() time.Duration }:
		return c.Steady()
	case process.Monotonic:
		return c.Now()
	}
	return time.Duration(p.clocks.ticks) * p.interval
}

// tickClocks does the work of an interval.
func (p *Part) tickClocks() {
	c := &p.clocks
	if c.read == nil {
		return
	}
	if c.ticks++; p.Askers() == 0 && (!c.settled || c.ticks%clockIntervals == 0) {
		p.sendAll(p.question())
	}
	if _, known := p.tob.Leader.Leader(); known && !c.settled {
		c.waited++
	}
	p.settleClocks()
}

func (p *Part) question() Clock {
	return Clock{Incarnation: p.stances.incarnation, Asked: int64(p.elapsed())}
}

// askAnew asks a peer that has restarted, perhaps with another build or another clock.
func (p *Part) askAnew(q *peer) {
	if q.clock.current = false; p.clocks.ticks > 0 && p.Askers() == 0 {
		p.net.Send(q.id, p.question())
	}
}

func (p *Part) onClock(q *peer, m Clock) {
	asked := time.Duration(m.Asked)
	switch {
	case !m.Answers:
		m.Answers, m.Now = true, 0
		if p.clocks.read != nil {
			m.Now = int64(p.clocks.read())
		}
		p.net.Send(q.id, m)
	case p.clocks.read != nil && m.Incarnation == p.stances.incarnation && asked >= q.clock.asked:
		q.clock = answer{min(time.Duration(m.Now), lastReading), asked, p.elapsed(), true}
		p.settleClocks()
	}
}

// settleClocks ends the wait once a majority of the members has shown a clock, or all have answered. Two
// clocks that differ do not tell which is wrong, so they need a third, unless that is known to be down. The
// others may be down while the cluster works, so the wait also has a limit.
func (p *Part) settleClocks() {
	c := &p.clocks
	if !c.settled {
		own, _ := p.readClock() // A jump before now needs no further comparison.
		c.epoch = p.tob.Configurations.Latest().Epoch
		members, answered, down := p.members(), 0, 0
		var lows, highs []time.Duration
		for _, id := range members {
			switch q := p.peer(id); {
			case id == p.net.Self():
				answered, lows, highs = answered+1, append(lows, own), append(highs, own)
			case q != nil && q.clock.current && q.clock.asked >= c.since:
				if answered++; q.clock.now > 0 {
					low, high := q.clock.at(p.elapsed())
					lows, highs = append(lows, low), append(highs, high)
				}
			case q != nil && q.up == 0 && c.since > 0: // At a start, nobody is known to be up.
				down++
			}
		}
		tie := len(lows) == 2 && slices.Max(lows) > slices.Min(highs)+clockTolerance
		awaitsThird := tie && answered+down < len(members)
		majority, patience := process.Majority(len(members)), clockIntervals
		if answered >= majority && answered > len(lows) {
			patience = clocklessIntervals
		}
		c.settled = len(lows) >= majority && !awaitsThird ||
			answered == max(len(members), 1) || c.waited >= patience
	}
	c.compared()
}

// Rewind returns the entry that sets back an agreed time which is ahead. Its Kind is 0 if none is needed, or
// if the replica awaits others. These are down, or have not answered since their last start.
func (p *Part) Rewind() (e state.Entry, awaits []process.ID) {
	agreed := p.view().applied.Agreed
	if p.Clocks().Ahead(time.Duration(agreed.Time)) == 0 {
		return e, nil
	}
	for _, q := range p.peers {
		if q.up == 0 || !q.clock.current {
			awaits = append(awaits, q.id)
		}
	}
	if len(awaits) > 0 {
		return e, awaits
	}
	return state.Rewind(agreed.Now()), nil
}
