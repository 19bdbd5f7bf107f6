package chapters

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"paxon/internal/tooling/scene"
)

// mostMoves bounds the replay of a link.
const mostMoves = 300

// Request is a question of the page. It has all moves so far: the engine keeps nothing between requests.
type Request struct {
	// Op is "play", "defend" or "prove". The last two need moves that solve the chapter. Or it is "hunt",
	// or "refute", which plays the trial of a wrong answer.
	Op      string   `json:"op"`
	Chapter string   `json:"chapter"`
	Moves   []string `json:"moves"`
	From    int      `json:"from"`   // The index of the first move that is shown, or a hunt's first seed.
	Seeds   int      `json:"seeds"`  // How many a hunt tries.
	Answer  int      `json:"answer"` // The index of the one to refute.
}

// Reply answers a Request.
type Reply struct {
	Frames []Frame `json:"frames,omitempty"`
	Offers []Offer `json:"offers,omitempty"` // After the last frame.
	Solved bool    `json:"solved,omitempty"`
	Own    bool    `json:"own,omitempty"` // The defence is against the moves of the request.
	Hunt   []Tally `json:"hunt,omitempty"`
	Notice string  `json:"notice,omitempty"` // Why the request is refused.
}

// Frame is all that the page shows of one moment.
type Frame struct {
	Scene scene.Scene  `json:"scene"`
	Grid  *scene.Grid  `json:"grid,omitempty"`
	Lines []scene.Line `json:"lines,omitempty"`
	Goals []scene.Goal `json:"goals,omitempty"`
	Text  string       `json:"text"`

	Title string       `json:"title,omitempty"` // Of a slide.
	Parts []scene.Line `json:"parts,omitempty"` // A slide shows them as a stack, in place of the scene.
	// Beside is a table that a slide shows in place of the scene. The first row has the headings.
	Beside [][3]string `json:"beside,omitempty"`
	Links  []Link      `json:"links,omitempty"`
	// Run stands above a scene that is not from the student's run, and says what it is from.
	Run string `json:"run,omitempty"`
}

// Link leads out of the chapters.
type Link struct {
	Text string `json:"text"`
	To   string `json:"to"` // A fragment.
}

// Offer is a possible move, with the things on the page that make it.
type Offer struct {
	Move    string `json:"move"`
	Message string `json:"message,omitempty"` // Its key.
	Lose    string `json:"lose,omitempty"`    // The move that loses the message.
	Node    string `json:"node,omitempty"`
	Verb    string `json:"verb,omitempty"` // For the node.
	Button  string `json:"button,omitempty"`
}

// HandleJSON is Handle for a browser.
func HandleJSON(request string) string {
	var q Request
	var reply Reply
	if err := json.Unmarshal([]byte(request), &q); err != nil {
		reply.Notice = err.Error()
	} else {
		reply = Handle(q)
	}
	text, _ := json.Marshal(reply) // It has only plain values.
	return string(text)
}

// Handle answers a request.
func Handle(q Request) Reply {
	reply, err := handle(q)
	if err != nil {
		return Reply{Notice: err.Error()}
	}
	return reply
}

func handle(q Request) (reply Reply, err error) {
	all := All()
	n := slices.IndexFunc(all, func(c Chapter) bool { return c.Name == q.Chapter })
	switch {
	case q.Op == "hunt":
		return Reply{Hunt: hunt(q.From, q.Seeds)}, nil
	case n < 0:
		return reply, fmt.Errorf("chapter %.20q: expected a name such as %s", q.Chapter, all[0].Name)
	case len(q.Moves) > mostMoves:
		return reply, fmt.Errorf("%d moves: expected at most %d; the chapter begins again",
			len(q.Moves), mostMoves)
	}
	c := &all[n]
	if q.Op == "refute" {
		if q.Answer < 0 || q.Answer >= len(c.Answers) || c.Answers[q.Answer].Right {
			return reply, fmt.Errorf("answer %d: expected a wrong one of the chapter %s", q.Answer, c.Name)
		}
		return Reply{Frames: c.Answers[q.Answer].trial.play().frames}, nil
	}
	g, err := c.play(q.Moves, q.From)
	if err != nil {
		return reply, err
	}
	switch reply.Solved = g.solved(); {
	case q.Op == "play":
		reply.Frames, reply.Offers = g.frames, g.offers()
	case q.Op == "defend" && reply.Solved && c.Defended:
		reply.Frames, reply.Own, err = g.defence()
	case q.Op == "prove" && reply.Solved && c.Proved:
		reply.Frames = g.proof()
	default:
		err = fmt.Errorf("%.20q in the chapter %s: expected play, or what follows its solution", q.Op, c.Name)
	}
	return reply, err
}

// Recording is what the page has before an engine has loaded.
type Recording struct {
	Chapters []Chapter `json:"chapters"`
	Problem  []Frame   `json:"problem"` // The run of the first screen.
	// Numbered has the names of the chapters that the links #learn=1, #learn=2, … open. They are released, so
	// the list does not follow the order of the chapters.
	Numbered []string `json:"numbered"`
}

// Record runs the first screen's protocol.
func Record() Recording {
	c := problem()
	g := c.begin(c.protocol)
	g.shoot()
	g.frames[0].Text = c.Setting
	for _, s := range c.Solution {
		before := len(g.frames)
		for m := range strings.FieldsSeq(s.Moves) {
			g.do(m)
		}
		for n := before; n < len(g.frames); n++ {
			g.frames[n].Text = s.Text
		}
	}
	for n := range g.frames {
		g.frames[n].Lines = nil
		simplify(&g.frames[n].Scene)
	}
	all := All()
	for n := range all {
		all[n].illustrate()
	}
	return Recording{Chapters: all, Problem: g.frames, Numbered: strings.Fields(
		"one-server half first-value overwrite no-promise any-value paxos duel log register " +
			"no-prepare multi-paxos register")}
}

// illustrate sets the pictures that do not depend on the student's moves. Only Record calls it, so the engine
// links none of them.
func (c *Chapter) illustrate() {
	switch c.Name {
	case anyValue().Name:
		c.Puzzle, c.After = twoReports(), whyHighest()
	case proven().Name:
		c.Puzzle = fiveAcceptors()
	case duel().Name:
		c.After = whoLeads()
	case multiPaxos().Name:
		c.After = besideRaft()
	case parts().Name:
		c.Before, c.Puzzle, c.After = roundZero(), afterRoundZero(), threeParts()
	}
}

// simplify takes the words of the field out of a scene. The first chapter introduces them.
func simplify(s *scene.Scene) {
	plain := strings.NewReplacer("proposer", "client", "acceptor", "server", "accepted", "keeps")
	for n := range s.Nodes {
		node := &s.Nodes[n]
		node.Role = plain.Replace(node.Role)
		for i := range node.Facts {
			node.Facts[i].Text = plain.Replace(node.Facts[i].Text)
		}
	}
	for n := range s.Messages {
		m := &s.Messages[n]
		m.Text = map[string]string{"Accept": "Take", "Accepted": "It is"}[m.Text]
	}
}
