package project

import (
	"fmt"
	"math/rand/v2"
	"time"

	"paxon/process"
)

// stage has the faults of those before it, and more.
type stage struct {
	name         string
	runs, points int
}

// The stages, by their numbers.
const (
	calm = iota + 1
	lossy
	crashing
	restarting
	partitioned
	// Stages is their number. The last one has real processes.
	Stages
)

func stageOf(number int) stage {
	return []stage{
		{"No faults", 6, 15},
		{"Lost messages", 24, 15},
		{"A leader crashes", 50, 20},
		{"Restarts", 50, 20},
		{"Partitions", 70, 20},
		{"Real processes", 1, 10},
	}[number-1]
}

// act is what a move does.
type act int

const (
	request act = iota
	lose        // Some messages are lost for a while.
	delay       // Some are late.
	double      // Some arrive twice.
	slow        // The writes of a process take long.
	crash       // The process restarts after the while, if the stage has restarts.
	direct      // The move is a scene.
	contend     // The move is a turn.
)

// cue is a moment that a timed move waits for, or that ends a scene.
type cue int

const (
	noCue      cue = iota
	onDelivery     // A process is the first to deliver in a position.
	onWrite        // A process begins a write.
	onStored       // A process sends something because a write has finished.
	onBid          // The process of a scene asks for the lead.
	onAnswer       // Another one sends it something.
	onLead         // It acts as a leader.
)

// move is a request or a fault in a plan.
type move struct {
	act        act
	at, length time.Duration
	cue        cue
	// who is the process. Zero is for the one that gave the cue, or else the one that was the first to
	// deliver the newest entry, which is the leader in most protocols. For messages it is the receiver, or
	// zero for all.
	who     process.ID
	value   string
	late    bool    // The request comes when the faults have ended.
	share   float64 // Of the messages that are hit. For a crash, of those that the process has in flight.
	forgets bool    // The crash loses unfinished writes.
	seed    uint64
	scene
}

// reacts says whether the move has no time of its own, and lasts until the program has reacted.
func (m move) reacts() bool { return m.act == direct || m.act == contend }

// planner draws the plan of a seed.
type planner struct {
	*rand.Rand
	processes, requests int
	victim              process.ID // Of each strike, or zero for the leader.
	at                  time.Duration
	moves               []move
}

const (
	ms            = time.Millisecond
	mostProcesses = 5
)

// plan is the requests and faults of a seed. Its moves are timed ones, or scenes. A program that proposes on
// demand gets turns in place of most scenes.
func plan(stage int, seed uint64, onDemand bool) (processes int, moves []move) {
	p := &planner{Rand: rand.New(rand.NewPCG(seed, uint64(stage))), processes: 3}
	if seed%4 == 0 {
		p.processes = mostProcesses
	}
	if stage == crashing && seed%5 == 0 { // A fixed leader may let the others deliver first.
		p.victim = process.ID(1 + seed/5%uint64(p.processes))
	}
	late := seed%5 != 4 // A new request hides a leader that does not finish older entries by itself.
	if stage == partitioned || stage == restarting && seed%3 != 0 {
		p.processes = 3 + 2*int(seed%5%2)
		if onDemand && seed%7 != 0 {
			p.contests(stage, !late)
		} else {
			p.episodes(stage, !late)
		}
	} else {
		p.timed(stage)
	}
	if late {
		p.request(p.anyone(), 0, 0)
		p.moves[len(p.moves)-1].late = true
	}
	return p.processes, p.moves
}

// timed adds requests and faults at times of their own, with pauses in which a new leader can settle.
func (p *planner) timed(stage int) {
	p.request(p.anyone(), 0, 300*ms)
	p.at = 400 * ms
	for range 5 {
		p.at += p.upTo(500 * ms)
		if stage == lossy || stage > lossy && p.IntN(3) == 0 {
			p.weather()
		}
		switch stage {
		case crashing:
			p.strike()
		case restarting:
			p.outage()
		}
		for range 1 + p.IntN(3) {
			p.request(process.ID(p.IntN(p.processes+1)), p.at, 2*ms)
		}
		p.at += 200 * ms
	}
}

func (p *planner) upTo(most time.Duration) time.Duration {
	return time.Duration(p.Int64N(int64(most/ms)+1)) * ms
}

func (p *planner) anyone() process.ID { return process.ID(1 + p.IntN(p.processes)) }

func (p *planner) add(m move) {
	m.at, m.seed = p.at, p.Uint64()
	p.moves = append(p.moves, m)
}

func (p *planner) request(who process.ID, from, within time.Duration) {
	p.requests++
	p.moves = append(p.moves, move{who: who, at: from + p.upTo(within), value: fmt.Sprint("x", p.requests)})
}

func (p *planner) weather() {
	for _, a := range []act{lose, delay, double} {
		if p.IntN(3) > 0 {
			p.add(move{act: a, length: 2*ms + p.upTo(500*ms), share: 0.1 + 0.5*p.Float64()})
		}
	}
}

// strike crashes the leader when some processes know more than others.
func (p *planner) strike() {
	for range p.IntN(p.processes) {
		p.add(move{act: lose, who: p.anyone(), length: 20 * ms, share: 1})
	}
	if p.IntN(4) > 0 {
		p.add(move{
			act: crash, who: p.victim, cue: cue(min(p.IntN(6), 1) + p.IntN(4)/3), length: p.upTo(800 * ms),
			share: float64(min(p.IntN(4), 2)) / 2, forgets: true,
		})
	}
}

// outage crashes several processes at one moment, while their disks are slow.
func (p *planner) outage() {
	if p.IntN(3) == 0 {
		p.strike()
		return
	}
	when := cue(max(1, p.IntN(4)))
	for n := range p.processes {
		who := process.ID(n + 1)
		if p.IntN(3) > 0 {
			p.add(move{act: slow, who: who, length: 5*ms + p.upTo(60*ms)})
		}
		if p.IntN(5) > 0 {
			p.add(move{
				act: crash, who: who, cue: when, length: p.upTo(500 * ms), share: 1,
				forgets: p.IntN(5) > 0,
			})
		}
	}
}

// simpler lists moves that may take the place of one.
func simpler(m move) (all []move) {
	try := func(fits bool, change func(m *move)) {
		if other := m; fits {
			change(&other)
			all = append(all, other)
		}
	}
	half := (m.length / 2).Truncate(ms)
	window := m.act >= lose && m.act <= double && half > 0
	try(m.victims != 0, func(m *move) { m.victims = 0 })
	try(m.stalled != 0, func(m *move) { m.stalled = 0 })
	try(m.requests > 1, func(m *move) { m.requests = 1 })
	try(m.keeps || m.echoes, func(m *move) { m.keeps, m.echoes = false, false })
	try(m.doubles, func(m *move) { m.doubles = false })
	try(m.forgets, func(m *move) { m.forgets = false })
	try(m.act == crash && m.share > 0, func(m *move) { m.share = 0 })
	try(window && half > 16*ms, func(m *move) { m.length = 4 * ms })
	try(window, func(m *move) { m.length = half })
	try(window, func(m *move) { m.at, m.length = m.at+half, m.length-half })
	return all
}
