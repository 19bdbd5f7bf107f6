package chapters

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/tooling/scene"
	"paxon/process"
)

// game is a student's attempt at a chapter.
type game struct {
	*run
	chapter *Chapter
	earlier []line // The algorithm that the student knows already.
	moves   []move
	goals   []scene.Goal
	frames  []Frame
}

// move is a move that was made.
type move struct {
	text      string
	delivered []letter
}

// begin plays the opening of a chapter with a protocol. It judges no goal.
func (c *Chapter) begin(p protocol) *game {
	g := &game{run: (&run{protocol: p}).start(), chapter: c, earlier: c.earlier}
	for m := range strings.FieldsSeq(c.opening) {
		g.do(m)
	}
	if g.frames, g.moves = nil, nil; c.opening != "" {
		g.account = account{}
	}
	return g
}

// play replays moves and judges them. It keeps the frames of the moves from an index on, and at least one.
func (c *Chapter) play(moves []string, from int) (*game, error) {
	g := c.begin(c.protocol)
	g.shoot()
	g.judge()
	for n, m := range moves {
		makes := func(o Offer) bool { return o.Move == m || o.Lose == m }
		if m == "" || !slices.ContainsFunc(g.offers(), makes) {
			return nil, fmt.Errorf("move %d, %.20q, is not possible in this chapter at that point: "+
				"expected a link that this page has made; the chapter begins again", n+1, m)
		}
		if n <= from {
			g.frames = nil
		}
		g.do(m)
		g.judge()
	}
	if from >= len(moves) {
		g.frames = g.frames[len(g.frames)-1:]
	}
	return g, nil
}

// shoot adds a frame.
func (g *game) shoot() {
	g.frames = append(g.frames, Frame{
		Scene: g.scene(), Grid: g.grid(), Lines: g.algorithm(g.acts, g.earlier),
		Text: g.sentence(), Goals: slices.Clone(g.goals),
	})
	g.acts, g.lost = nil, nil
}

// do makes a move, or nothing if the run has no use for it.
func (g *game) do(text string) {
	g.notes = nil
	made := move{text: text}
	verb, object, _ := strings.Cut(text, "-")
	p := process.ID(slices.Index(names(g.world.All()), object) + 1)
	switch {
	case text == "lose": // Only openings have it.
		g.lose(letter.request)
	case verb == "lose":
		for _, l := range g.waiting(func(l letter) bool { return l.link() == object }) {
			g.note(0, "The %s from %s to %s is lost.", g.message(l).Text, name(l.from), name(l.to))
		}
		g.lose(func(l letter) bool { return l.link() == object })
	case text == "swap":
		g.swap()
	case verb == "crash" && p != 0:
		g.crash(p)
	case verb == "restart" && p != 0:
		g.restart(p)
	case verb == "round" && g.mayRetry(g.proposers[p-1]):
		g.retry(g.proposers[p-1])
	default:
		made.delivered = g.waiting(func(l letter) bool { return text == "all" || l.link() == text })
		g.wave(made.delivered, g.shoot)
	}
	if len(made.delivered) == 0 && len(g.notes) > 0 {
		g.shoot()
	}
	g.moves = append(g.moves, made)
}

// swap begins again with Fall. The messages go on in their numbers, so the stage tells them from the old.
func (g *game) swap() {
	g.lose(letter.request)
	next := &run{protocol: g.protocol, sent: g.sent, lost: g.lost}
	next.fall, g.earlier = true, g.lines()
	next.note(0, "The log begins again, and now a leader can earn ballot 0.")
	g.run = next.start()
}

// offers lists the moves that are possible now.
func (g *game) offers() (all []Offer) {
	if g.solved() {
		return nil
	}
	may := g.chapter.may
	for _, l := range g.flying {
		o := Offer{Move: l.link(), Message: l.key()}
		if may&loseMessages != 0 {
			o.Lose = "lose-" + o.Move
		}
		all = append(all, o)
	}
	for _, p := range g.members {
		if may&crashAcceptors != 0 && g.up(p) {
			all = append(all, Offer{Move: "crash-" + name(p), Node: name(p), Verb: "Crash"})
		} else if may&restartAcceptors != 0 {
			all = append(all, Offer{Move: "restart-" + name(p), Node: name(p), Verb: "Restart"})
		}
	}
	if may&crashLeader != 0 && g.up(ann) {
		all = append(all, Offer{Move: "crash-Ann", Node: "Ann", Verb: "Crash"})
	}
	if may&deliverAll != 0 && len(g.flying) > 0 {
		o := Offer{Move: "all"} // Without its button, only a link can have it.
		if !g.orphaned() {      // The student picks among the messages of a crashed leader.
			o.Button = "Deliver all"
		}
		all = append(all, o)
	}
	for _, s := range g.proposers {
		if who := name(s.id); may&beginRounds != 0 && g.mayRetry(s) {
			all = append(all, Offer{Move: "round-" + who, Button: who + ": new ballot"})
		}
	}
	if may&swapParts != 0 && !g.fall {
		all = append(all, Offer{Move: "swap", Button: "Allow ballot 0"})
	}
	return all
}

// judge updates the goals, also in the last frame. A goal keeps the event that has spoiled it.
func (g *game) judge() {
	if g.goals == nil {
		g.goals = make([]scene.Goal, len(g.chapter.goals))
	}
	for n, goal := range g.chapter.goals {
		shown := &g.goals[n]
		if shown.State == spoiled || shown.State == met && goal.stays {
			continue
		}
		v := goal.judge(g)
		*shown = scene.Goal{Text: goal.text + v.count, State: open}
		switch {
		case v.spoiled != "":
			shown.State, shown.Why, shown.Event = spoiled, g.sentence()+" "+v.spoiled, len(g.moves)
		case v.met:
			shown.State = met
		}
	}
	n := slices.IndexFunc(g.goals, func(goal scene.Goal) bool { return goal.State == open })
	if n >= 0 && !g.spoiled() && g.stuck() {
		shown := &g.goals[n]
		shown.State, shown.Why, shown.Event = spoiled, g.sentence()+" No message is left.", len(g.moves)
	}
	g.frames[len(g.frames)-1].Goals = slices.Clone(g.goals)
}

// stuck says whether no message is in flight, and no move can send one.
func (g *game) stuck() bool {
	may := g.chapter.may
	return len(g.flying) == 0 && may&loseMessages != 0 && (may&crashLeader == 0 || !g.up(ann)) &&
		(may&beginRounds == 0 || !slices.ContainsFunc(g.proposers, g.mayRetry))
}

func (g *game) spoiled() bool {
	return slices.ContainsFunc(g.goals, func(goal scene.Goal) bool { return goal.State == spoiled })
}

func (g *game) solved() bool {
	return !slices.ContainsFunc(g.goals, func(goal scene.Goal) bool { return goal.State != met })
}
