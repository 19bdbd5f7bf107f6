package chapters

import (
	"slices"

	"paxon/internal/tooling/scene"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/multi"
)

// rung is how far a protocol has come on its way to Paxos. Each has the rules of those before it.
type rung int

const (
	keepsFirst rung = iota // An acceptor keeps the first value for ever.
	overwrites             // A higher round replaces a value.
	asks                   // A proposer asks first, and adopts a reported value.
	promises               // An acceptor that was asked refuses lower rounds.
	highest                // A proposer adopts the value of the highest round.
	paxos                  // An acceptor has a disk.
)

// protocol is what runs in a chapter.
type protocol struct {
	rung              rung
	acceptors, quorum int
	// commands has a word for each proposer, with a letter for each value that it wants chosen.
	commands []string
	retries  bool // A refused proposer begins a higher round by itself.
	leader   bool // Only the first proposer that is up proposes.
	log      bool // Each command gets a slot of its own.
	counted  bool // The table shows the round trips of each slot.
	fall     bool
	steady   bool // A leader has one round for all slots.
	multi    bool // It prepares them at once. A steady leader without this sends no Prepare.
	slow     bool // The message Chosen waits for a move, as a request does.
	asksOne  bool // One answer to Prepare is enough.
}

// three is a protocol with two proposers and majorities of three acceptors.
func three(r rung) protocol {
	return protocol{rung: r, acceptors: 3, quorum: 2, commands: []string{"X", "Y"}}
}

// anyOf is a protocol whose acceptors keep their first value.
func anyOf(quorum, acceptors int) protocol {
	p := three(keepsFirst)
	p.quorum, p.acceptors = quorum, acceptors
	return p
}

func duelling(leader bool) protocol {
	p := three(paxos)
	p.retries, p.leader = true, leader
	return p
}

func logging(counted bool, commands ...string) protocol {
	p := duelling(true)
	p.log, p.counted, p.commands = true, counted, commands
	return p
}

// steadily is a log whose leaders keep their rounds: Multi-Paxos, or that without its Prepare.
func steadily(prepared bool, commands ...string) protocol {
	p := logging(prepared, commands...)
	p.steady, p.multi = true, prepared
	return p
}

func (p protocol) withFall() protocol {
	p.fall = true
	return p
}

func (p protocol) ofFive() protocol {
	p.acceptors, p.quorum = 5, 3
	return p
}

// needed is the number of answers that end a phase.
func (p protocol) needed(prepare bool) int {
	if prepare && p.asksOne {
		return 1
	}
	return p.quorum
}

// variant has the registers and the consensus of the protocol.
func (p protocol) variant() seasons.Variant {
	v := seasons.Paxos()
	switch {
	case p.rung == keepsFirst:
		return keeping(v)
	case p.multi:
		return multi.Season().Apply(v)
	case p.rung == overwrites, p.steady:
		return withoutRead(v)
	case p.rung == asks:
		return withoutPromise(v)
	case p.rung == promises:
		return withFirstReport(v)
	case p.fall:
		return fall.Season().Apply(v)
	}
	return v
}

// act is something that a process does. It lights a line of the algorithm.
type act int

const (
	leading act = iota
	skipping
	preparing
	promising
	adopting
	proposing
	accepting
	permitting
	refusing
	storing
	learning
)

type line struct {
	role, text string
	on         []act
}

func (p protocol) lines() []line {
	return append(p.proposerLines(), p.acceptorLines()...)
}

func (p protocol) proposerLines() (lines []line) {
	add := func(text string, on ...act) { lines = append(lines, line{"Proposer", text, on}) }
	if p.leader {
		add("Propose only as the leader.", leading)
	}
	if p.log {
		add("Take the first open slot.", leading)
	}
	if p.fall {
		add("With a quorum's permission: skip Prepare once, in ballot 0.", skipping)
	}
	const adopt = "Adopt the reported value of the highest ballot, if any."
	if p.steady {
		add("Use one higher ballot for all slots.")
	} else if p.rung >= overwrites {
		add("Begin a new, higher ballot.")
	}
	switch {
	case p.multi:
		add("Send one Prepare for all open slots. Wait for a quorum.", preparing)
		add(adopt, adopting)
	case p.steady:
	case p.rung >= highest:
		add("Send Prepare. Wait for a quorum.", preparing)
		add(adopt, adopting)
	case p.rung >= asks:
		add("Send Prepare. Wait for a quorum.", preparing)
		add("Adopt a reported value, if any.", adopting)
	}
	add("Send Accept with the value.", proposing)
	switch {
	case p.acceptors == 1:
		add("The answer is the chosen value.", learning)
	case 2*p.quorum <= p.acceptors:
		add("Accepted by half: it is chosen.", learning)
	default:
		add("Accepted by a quorum: chosen.", learning)
	}
	return lines
}

func (p protocol) acceptorLines() (lines []line) {
	add := func(text string, on ...act) { lines = append(lines, line{"Acceptor", text, on}) }
	if p.rung == keepsFirst {
		add("Accept the first value, for ever.", accepting)
		add("Answer with that value.", accepting, refusing)
		return lines
	}
	if p.multi {
		add("On Prepare, report each slot's last accepted value and its ballot.", promising)
	} else if p.rung >= asks {
		add("On Prepare, report the last accepted value and its ballot.", promising)
	}
	unless := "have a value from a higher ballot."
	if p.rung >= promises {
		add("Promise to refuse lower ballots.", promising, refusing)
		unless = "promised a higher ballot, or " + unless
	}
	add("On Accept, take the value, unless you "+unless, accepting, refusing)
	if p.rung == paxos {
		add("Write to disk before you answer.", storing)
	}
	if p.fall {
		add("With your first vote in a slot, give permission for the next slot, if it is unused.", permitting)
	}
	return lines
}

// algorithm lights the lines of some acts, and marks those that an earlier algorithm lacks.
func (p protocol) algorithm(acts []act, earlier []line) (shown []scene.Line) {
	for _, l := range p.lines() {
		known := slices.ContainsFunc(earlier, func(e line) bool { return e.text == l.text })
		shown = append(shown, scene.Line{
			Role: l.role, Text: l.text, Marked: len(earlier) > 0 && !known,
			Running: slices.ContainsFunc(l.on, func(a act) bool { return slices.Contains(acts, a) }),
		})
	}
	return shown
}
