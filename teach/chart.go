package teach

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/traced"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
	"paxon/sim/tell"
)

// chart is the space-time diagram of all events that a run has seen. It only grows, so nothing in it moves.
// Lanes count from 1: the processes, then the shared disks. Lengths are in em.
type chart struct {
	ledger
	depths
	run     *Run
	rounds  tell.Rounds
	columns []column // The first one is the beginning.
	of      []int    // By event: its column, or the last one before it.
	loud    []bool   // By event: it is drawn, and not folded.
	arrows  []arrow
	spans   []*span
	open    []*span // Those that have not ended.
	read    int     // The lines of the trace whose rounds are known.
	known   map[string]bool
	literal []string           // The values that the words of the run would change, such as "copy".
	forged  map[uint64]bool    // By the number of the message.
	free    map[[2]int]float64 // By lane and row: the end of its last label, before the last column.
}

// column is one turn of a process, with the messages that it then takes from itself.
type column struct {
	first, last int // Events.
	lane        int // 0 for all lanes.
	x, right    float64
	shape       string
	notes       []label // What the process does.
	sent        []label
	down        bool // A message goes to a lane below.
	notable     bool
}

// label is a text that is there from an event on.
type label struct {
	event int
	text  string
	kind  string
}

// arrow is a message, or an operation on a shared disk, that has ended.
type arrow struct {
	begin, end int // Events.
	from, to   int // Lanes.
	text       string
	fate       string // "lost", "ignored", or empty.
	kind       string // See kindOf.
}

// chart draws the events that are not drawn yet.
func (r *Run) chart() *chart {
	if r.drawn == nil || r.drawn.learnRounds() {
		r.drawn = &chart{
			run: r, columns: []column{{}}, of: []int{0}, loud: []bool{false},
			known: map[string]bool{}, forged: map[uint64]bool{}, free: map[[2]int]float64{},
			ledger: newLedger(), depth: []int{0}, origin: []int{0}, reached: map[int]int{},
		}
		r.drawn.learnRounds()
	}
	for c, from := r.drawn, len(r.drawn.of); len(c.of) < len(r.turns); {
		event := len(c.of)
		r.goesOn(from, event, len(r.turns)) // A chart is always drawn to its end.
		c.add(event)
		c.deepen(event)
		for _, e := range r.Of(event) {
			c.tally(event, e)
		}
	}
	return r.drawn
}

func (r *Run) restyle(s style) {
	if r.isTaped() {
		s.words = tell.Paper // They leave the names of a program as they are.
	}
	if s != r.style {
		r.style, r.drawn = s, nil
	}
}

// learnRounds notes the rounds of new operations and facts, and says whether earlier labels need longer ones.
// It also notes the literal values.
func (c *chart) learnRounds() (longer bool) {
	for ; c.read < len(c.run.trace); c.read++ {
		e := &c.run.trace[c.read]
		switch e.Event {
		case "broadcast":
			c.learnLiterals(textTokens(e.Text))
		case "invoke":
			c.learnLiterals(valuesOf(traced.Parse(e.Text)))
		}
		if e.Event != "invoke" && e.Event != "fact" {
			continue
		}
		if k := traced.Parse(e.Text).In; !c.known[k] {
			c.known[k] = true
			c.rounds.See(k)
			longer = longer || strings.Contains(c.rounds.Short(k), ".")
		}
	}
	return longer
}

func (c *chart) learnLiterals(values []string) {
	for _, v := range values {
		if c.run.style.words.Say(v) != v && !slices.Contains(c.literal, v) {
			c.literal = append(c.literal, v)
		}
	}
}

// say shortens the rounds of a text, and puts it into the words of the run. Labels show values without their
// quotes. So a word of the paper stays wherever it occurs, if the run has it as a value.
func (c *chart) say(text string) string {
	text = c.run.kind.rounds(c.rounds.Short(text))
	if c.literal == nil {
		return c.run.style.words.Say(text)
	}
	var quote, unquote []string
	for _, v := range c.literal {
		quote, unquote = append(quote, v, "`"+v+"`"), append(unquote, "`"+v+"`", v)
	}
	text = c.run.style.words.Say(strings.NewReplacer(quote...).Replace(text))
	return strings.NewReplacer(unquote...).Replace(text)
}

// labelled is the label of a trace's text, with an instance above 1.
func labelled(text string, l register.Instance) string {
	text = tell.Label(text)
	if l > 1 {
		return fmt.Sprintf("%s in L%d", text, l)
	}
	return text
}

// folded says whether a message is only counted: a heartbeat, a bare acknowledgement, or one to the sender.
func (c *chart) folded(text string, from, to process.ID) bool {
	like := tell.Like(text)
	return !c.run.style.unfolded &&
		(from == to || like == "HEARTBEAT" || like == "ACK" || like == "RECOVERED")
}

// isLoud says whether an event is drawn.
func (c *chart) isLoud(event int) bool {
	t := &c.run.turns[event]
	if c.run.style.unfolded || event == c.run.noted || t.hand != nil || t.coming.Name == sim.TimeOut ||
		t.coming.Name == sim.DiskRead && c.loud[t.coming.Cause] {
		return true
	}
	return !t.vain && slices.ContainsFunc(c.run.Of(event), func(e sim.TraceEvent) bool {
		return c.tells(t, e)
	})
}

// tells says whether a line of the trace is worth a column.
func (c *chart) tells(t *turn, e sim.TraceEvent) bool {
	switch e.Event {
	case "send", "receive":
		return !c.folded(e.Text, e.From, e.To)
	case "lost":
		return !c.folded(e.Text, e.From, e.To) && !c.run.turns[t.coming.Cause].vain
	case "start":
		return e.Nanoseconds > 0 || e.Incarnation > 1
	}
	return e.Event != "put" && e.Event != "outcome" && !tell.Redundant(e)
}

// add draws the next event.
func (c *chart) add(event int) {
	t, loud := &c.run.turns[event], c.isLoud(event)
	last := &c.columns[len(c.columns)-1]
	joins := t.coming.ToSelf() && t.hand == nil && !c.run.style.unfolded &&
		last.last == event-1 && last.lane == int(t.coming.To)
	if loud && !joins {
		c.close(last)
		c.columns = append(c.columns, column{first: event, lane: c.laneOf(event), shape: "dot"})
		last = &c.columns[len(c.columns)-1]
	}
	c.of, c.loud = append(c.of, len(c.columns)-1), append(c.loud, loud)
	if !loud && !joins {
		for _, e := range c.run.Of(event) {
			c.follow(event, e)
		}
		return
	}
	last.last = event
	c.drawComing(last, t)
	for _, e := range c.run.Of(event) {
		c.draw(last, e, c.follow(event, e))
	}
	c.place(last)
}

// laneOf is the lane in which an event happens, 0 if it has none.
func (c *chart) laneOf(event int) int {
	t := &c.run.turns[event]
	if t.coming.To != 0 || t.hand == nil {
		return int(t.coming.To)
	}
	if t.hand.Disk > 0 {
		return c.diskLane(t.hand.Disk)
	}
	if t.hand.Act == sim.ActElect && t.hand.Process == 0 {
		return int(t.hand.To)
	}
	return int(t.hand.Process)
}

func (c *chart) diskLane(disk int) int { return len(c.run.session.World().All()) + disk }

func (o *column) note(kind, text string) {
	if kind == "answers" || kind == "outcome" { // Only the last count is of interest.
		o.notes = slices.DeleteFunc(o.notes, func(l label) bool { return l.kind == "answers" })
	}
	if !slices.ContainsFunc(o.notes, func(l label) bool { return l.text == text }) {
		o.notes = append(o.notes, label{o.last, text, kind})
	}
}

// drawComing draws the part of an event that its trace does not have.
func (c *chart) drawComing(o *column, t *turn) {
	switch coming := t.coming; {
	case !t.happened():
		text := map[sim.Act]string{
			sim.ActHold: "held", sim.ActCopy: "doubled", sim.ActMove: "moved", sim.ActVanish: "fails",
			sim.ActMend: "mended",
		}[t.hand.Act]
		if text != "" {
			o.shape = "hand"
			o.note("fault", text)
		}
	case coming.Name == sim.TimeOut:
		o.shape = "timer"
		o.note("fault", "suspects "+coming.From.String())
	case coming.Source == sim.OfClock:
		o.shape = "timer"
	case coming.Name == sim.DiskWrite:
		o.shape = "disk"
		block := coming.Text()
		c.arrows = append(c.arrows,
			arrow{coming.Cause, o.last, o.lane, c.diskLane(coming.Disk), block, "", kindOf(block)})
	case coming.Name == sim.DiskRead:
		c.arrows = append(c.arrows,
			arrow{coming.Cause, o.last, c.diskLane(coming.Disk), o.lane, "blocks", "", kindOf("blocks")})
	case coming.Source == sim.OfDisk:
		o.shape = "disk"
	}
}

// draw draws a line of the trace. If the line begins, ends or answers an operation, op is its span.
func (c *chart) draw(o *column, e sim.TraceEvent, op *span) {
	if e.Process != 0 && int(e.Process) != o.lane {
		return // Healing and an election of all touch many lanes. Their cards show it.
	}
	switch e.Event {
	case "send", "write":
		c.drawSend(o, e)
	case "receive", "lost":
		c.drawEnd(o, e)
	case "invoke":
		if !op.inner {
			o.note("call", labelled(e.Text, e.Instance))
		}
	case "return":
		if op == nil || !op.inner {
			o.notable = true
			o.note("outcome", labelled(e.Text, e.Instance))
		}
	case "broadcast":
		o.note("call", "▲ "+tell.Label(e.Text))
	case "deliver":
		o.notable = true
		o.note("outcome", "▼ "+tell.Label(e.Text))
	case "fact":
		if !tell.Redundant(e) {
			o.notable = true
			o.note("outcome", labelled(e.Text, tell.Instance(e.Text)))
		}
	case "leader":
		o.notable = true
		o.note("leader", "♛ "+leaderName(e.To))
	case "liar":
		o.shape = "hand"
		if e.Text != "" {
			o.note("lie", tell.Lie(e.Text))
		}
	case "crash", "start":
		o.shape = e.Event
	case "link":
		o.shape = "hand"
		o.note("fault", strings.Replace(e.Reason, "broken", "cut", 1))
	case "heal":
		o.shape = "heal"
		o.note("fault", "healed")
	case "violation":
		o.notable = true
		if !slices.ContainsFunc(o.notes, func(l label) bool { return l.kind == "violation" }) {
			o.note("violation", "✗")
		}
	}
	if op != nil && (e.Event == "receive" && e.From != e.To || e.Event == "written") {
		o.note("answers", op.dots(o.last))
	}
}

func leaderName(p process.ID) string {
	if p == 0 {
		return "none"
	}
	return p.String()
}

func (c *chart) drawSend(o *column, e sim.TraceEvent) {
	if e.Disk == 0 && (c.folded(e.Text, e.From, e.To) || int(e.From) != o.lane) {
		return
	}
	o.down = o.down || e.Disk > 0 || e.To > e.From
	text := labelled(e.Text, tell.Instance(e.Text))
	if !slices.ContainsFunc(o.sent, func(l label) bool { return l.text == text }) {
		o.sent = append(o.sent, label{o.last, text, c.kindOf(e.Message, e.Text)})
	}
}

// drawEnd draws a message that arrives or is lost.
func (c *chart) drawEnd(o *column, e sim.TraceEvent) {
	t := &c.run.turns[o.last]
	a := arrow{begin: o.last, end: o.last, from: int(e.From), to: int(e.To), text: e.Text}
	a.kind = c.kindOf(e.Message, e.Text)
	switch {
	case e.Event == "lost":
		a.fate = "lost"
	case e.Reason != "":
		a.fate = "ignored"
	}
	if t.coming.Message == e.Message { // Otherwise it is lost as it is sent.
		a.begin = t.coming.Cause
		if a.fate != "" && o.first == o.last {
			o.shape = a.fate
		}
	}
	if !c.folded(e.Text, e.From, e.To) || t.hand != nil {
		c.arrows = append(c.arrows, a)
	}
}

// kindOf is the style of a message that the chart has seen sent.
func (c *chart) kindOf(message uint64, text string) string {
	if c.forged[message] {
		return "lie"
	}
	return kindOf(text)
}

// kindOf is the style of an honest message's line.
func kindOf(text string) string {
	switch tell.Like(text) {
	case "READ", "ackREAD", "blocks", "REQUESTVOTE", "ackREQUESTVOTE":
		return "read"
	case "WRITE", "ackWRITE", "VOTE", "copy", "APPEND", "ackAPPEND":
		return "write"
	case "nackREAD", "nackWRITE", "nackREQUESTVOTE", "nackAPPEND":
		return "nack"
	case "DECISION", "UPDATE":
		return "decision"
	}
	return "other"
}
