package draw

import (
	"iter"
	"time"

	"paxon/internal/traced"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
	"paxon/sim/tell"
)

// moment is the place of an event in the trace, from 0. Things that have not ended by the end of
// the trace end at never.
type moment = int

const never moment = 1<<62 - 1

// story is what a trace says, each thing with its beginning and its end.
type story struct {
	events     []sim.TraceEvent // By moment.
	times      []time.Duration  // By moment.
	processes  map[process.ID]bool
	roles      map[process.ID]string
	disks      map[int]bool
	messages   []*message
	puts       []*put
	operations []*operation
	phases     []*phase
	cuts       []*cut
	marks      []mark
	rules      []rule
	hasTurns   bool // The texts have rounds of CASPaxos: see turns.go.
}

// message is a message with its arrivals. One without any is still in flight at the end.
type message struct {
	from, to process.ID
	sent     moment
	arrivals []arrival
	text     string
	instance register.Instance
	forged   bool // A liar has made it up.
}

// arrival is where one copy of a message ends. Lost says why it did not get there, and ignored why it had no
// effect there.
type arrival struct {
	at            moment
	lost, ignored string
	atOnce        bool // The link lost the message when it was sent.
}

// put is a record in flight to stable storage, or to one of the shared disks, from 1.
type put struct {
	process    process.ID
	disk       int
	write      uint64 // Its number, for the end of a write to a shared disk.
	begin, end moment
	lost       bool // A crash came before.
	text       string
	key        uint64
	instance   register.Instance
}

// operation is a read, write or propose.
type operation struct {
	process    process.ID
	instance   register.Instance
	begin, end moment
	call       string // Names it, for its return.
	text       string
	outcome    string
	lost       bool // A crash came before its return.
}

// phaseKind is the state of a process during a phase.
type phaseKind int

const (
	isDown phaseKind = iota
	isLeader
	isLiar
	isPaused
)

// phase is a time during which a process is something.
type phase struct {
	kind       phaseKind
	process    process.ID
	begin, end moment
}

// cut is a time during which a link is broken.
type cut struct {
	from, to   process.ID
	begin, end moment
}

// mark is something that happens at a process.
type mark struct {
	kind     Kind // Empty for starts and crashes.
	shape    shape
	process  process.ID
	at       moment
	text     string
	instance register.Instance
}

// rule is something that happens to all.
type rule struct {
	at       moment
	violated bool
	text     string
}

// teller turns events into a story.
type teller struct {
	story
	now      moment
	sending  moment // All events from this one on are sends and losses of one time.
	sent     map[uint64]*message
	down     map[process.ID]*phase
	leads    map[process.ID]*phase
	paused   map[process.ID]*phase
	broken   map[[2]process.ID]*cut
	up       map[process.ID]bool
	pending  map[process.ID][]*put
	underWay map[process.ID][]*operation
	elected  map[process.ID]process.ID // The leader that each process elects; 0 for none.
}

func newTeller() *teller {
	return &teller{
		processes: map[process.ID]bool{}, roles: map[process.ID]string{}, disks: map[int]bool{},
		sent:   map[uint64]*message{},
		down:   map[process.ID]*phase{},
		leads:  map[process.ID]*phase{},
		paused: map[process.ID]*phase{},
		broken: map[[2]process.ID]*cut{}, up: map[process.ID]bool{},
		pending: map[process.ID][]*put{}, underWay: map[process.ID][]*operation{},
		elected: map[process.ID]process.ID{},
	}
}

// read checks the options, and makes the story of a trace.
func read(events iter.Seq2[sim.TraceEvent, error], o Options) (story, error) {
	if err := o.Check(); err != nil {
		return story{}, err
	}
	t := newTeller()
	for e, err := range events {
		if err != nil {
			return story{}, err
		}
		if e.Event != "hand" {
			e.Text = shortTurns(e.Text)
			t.hasTurns = t.hasTurns || hasTurn(e.Text)
			t.tell(e)
		}
	}
	return t.story, nil
}

// tell adds the next event.
func (t *teller) tell(e sim.TraceEvent) {
	t.now = len(t.times)
	t.events = append(t.events, e)
	if e.Event != "send" && e.Event != "lost" || t.events[t.sending].Nanoseconds != e.Nanoseconds {
		t.sending = t.now
	}
	t.times = append(t.times, time.Duration(e.Nanoseconds))
	for _, p := range []process.ID{e.Process, e.From, e.To} {
		if p != 0 {
			t.processes[p] = true
		}
	}
	if e.Disk != 0 {
		t.disks[e.Disk] = true
	}
	switch e.Event {
	case "start", "crash":
		t.lifecycle(e)
	case "send", "receive", "lost":
		t.message(e)
	case "put", "write":
		t.put(e)
	case "durable", "written":
		t.durable(e)
	case "invoke":
		t.invoke(e)
	case "return":
		t.answer(e)
	case "leader":
		t.elect(e)
	case "link":
		t.link(e)
	case "broadcast":
		t.mark(e, Broadcasts, broadcastMark, "broadcast "+e.Text)
	case "outcome":
		t.mark(e, Broadcasts, outcomeMark, e.Text)
	case "deliver":
		t.mark(e, Deliveries, deliverMark, "deliver L"+number(e.Instance)+" "+e.Text)
	case "fact":
		if !tell.Redundant(e) {
			e.Instance = tell.Instance(e.Text)
			t.mark(e, Facts, textMark, e.Text)
		}
	case "liar":
		t.lie(e)
	case "failover", "hint", "resign":
		t.mark(e, Leaders, textMark, tell.Upset(e))
	case "pause":
		t.paused[e.Process] = &phase{kind: isPaused, process: e.Process, begin: t.now, end: never}
		t.phases = append(t.phases, t.paused[e.Process])
	case "resume":
		t.resume(e.Process)
	case "heal", "violation":
		t.rules = append(t.rules, rule{at: t.now, violated: e.Event == "violation", text: e.Text})
	}
}

func (t *teller) mark(e sim.TraceEvent, kind Kind, s shape, text string) {
	t.marks = append(t.marks, mark{
		kind: kind, shape: s, process: e.Process, at: t.now, text: text, instance: e.Instance,
	})
}

// lie notes that a process is a liar from now on, or begins a lie.
func (t *teller) lie(e sim.TraceEvent) {
	if t.roles[e.Process] != liarRole {
		t.roles[e.Process] = liarRole
		t.phases = append(t.phases, &phase{kind: isLiar, process: e.Process, begin: t.now, end: never})
	}
	if e.Text != "" {
		t.mark(e, "", lieMark, tell.Lie(e.Text))
	}
}

// liarRole stands beside the name of a liar.
const liarRole = "liar"

// lifecycle notes a start, which ends the time down, or a crash, which ends all operations and puts in
// flight.
func (t *teller) lifecycle(e sim.TraceEvent) {
	p := e.Process
	if e.Event == "start" {
		if t.roles[p] != liarRole {
			t.roles[p] = tell.Shorten(tell.Pretty(e.Text), maxLabel)
		}
		text := "start"
		if e.Incarnation > 1 {
			text = "recover (" + number(e.Incarnation) + ")"
		}
		t.mark(e, "", startMark, text)
		if d := t.down[p]; d != nil {
			d.end = t.now
		} else if !t.up[p] {
			t.phases = append(t.phases, &phase{kind: isDown, process: p, begin: -1, end: t.now})
		}
		delete(t.down, p)
		t.up[p] = true
		return
	}
	t.mark(e, "", crashMark, "crash")
	t.down[p] = &phase{kind: isDown, process: p, begin: t.now, end: never}
	t.phases = append(t.phases, t.down[p])
	t.up[p] = false
	for _, u := range t.pending[p] {
		u.end, u.lost = t.now, true
	}
	for _, o := range t.underWay[p] {
		o.end, o.lost = t.now, true
	}
	delete(t.pending, p)
	delete(t.underWay, p)
	delete(t.elected, p)
	t.unlead(p)
	t.resume(p)
}

func (t *teller) resume(p process.ID) {
	if pause := t.paused[p]; pause != nil {
		pause.end = t.now
		delete(t.paused, p)
	}
}

func (t *teller) unlead(p process.ID) {
	if l := t.leads[p]; l != nil {
		l.end = t.now
		delete(t.leads, p)
	}
}

func (t *teller) elect(e sim.TraceEvent) {
	if t.elected[e.Process] == e.To {
		return
	}
	t.elected[e.Process] = e.To
	text := "elects " + nobody(e.To)
	if e.To == e.Process {
		text = "leads"
	}
	t.mark(e, Leaders, electMark, text)
	if e.To != e.Process {
		t.unlead(e.Process)
	} else if t.leads[e.Process] == nil {
		t.leads[e.Process] = &phase{kind: isLeader, process: e.Process, begin: t.now, end: never}
		t.phases = append(t.phases, t.leads[e.Process])
	}
}

func (t *teller) message(e sim.TraceEvent) {
	m := t.sent[e.Message]
	// A search gives equal messages one number: one that has arrived may be sent again.
	anew := e.Event == "send" && m != nil && len(m.arrivals) > 0
	if m == nil || anew { // A receive without its send is drawn as if it was sent before the trace began.
		m = &message{
			from: e.From, to: e.To, sent: t.now, text: e.Text, instance: tell.Instance(e.Text),
			forged: tell.Forged(e),
		}
		if e.Instance != 0 {
			m.instance = e.Instance
		}
		if e.Event != "send" {
			m.sent = -1
		}
		t.sent[e.Message] = m
		t.messages = append(t.messages, m)
	}
	switch e.Event {
	case "receive":
		m.arrivals = append(m.arrivals, arrival{at: t.now, ignored: e.Reason})
	case "lost":
		m.arrivals = append(m.arrivals, arrival{
			at: t.now, lost: e.Reason, atOnce: e.Reason == "link" && m.sent >= t.sending,
		})
	}
}

func (t *teller) put(e sim.TraceEvent) {
	u := &put{
		process: e.Process, disk: e.Disk, begin: t.now, end: never, text: e.Text, key: e.Key,
		instance: e.Instance, write: e.Message,
	}
	if u.instance == 0 && tell.Name(e.Text) == "copy" { // Registers are keyed by instance.
		u.instance = register.Instance(e.Key)
	}
	t.puts = append(t.puts, u)
	t.pending[e.Process] = append(t.pending[e.Process], u)
}

func (t *teller) durable(e sim.TraceEvent) {
	pending := t.pending[e.Process]
	for i, u := range pending {
		if u.disk == e.Disk && u.key == e.Key && u.write == e.Message {
			u.end = t.now
			t.pending[e.Process] = append(pending[:i], pending[i+1:]...)
			return
		}
	}
}

func (t *teller) invoke(e sim.TraceEvent) {
	o := &operation{
		process: e.Process, instance: e.Instance, begin: t.now, end: never, text: e.Text,
		call: traced.Parse(e.Text).Call,
	}
	t.operations = append(t.operations, o)
	t.underWay[e.Process] = append(t.underWay[e.Process], o)
}

func (t *teller) answer(e sim.TraceEvent) {
	result := traced.Parse(e.Text)
	underWay := t.underWay[e.Process]
	for i, o := range underWay {
		if o.call == result.Call && o.instance == e.Instance {
			o.end, o.outcome = t.now, result.Outcome
			t.underWay[e.Process] = append(underWay[:i], underWay[i+1:]...)
			return
		}
	}
}

func (t *teller) link(e sim.TraceEvent) {
	link := [2]process.ID{e.From, e.To}
	if c := t.broken[link]; c != nil {
		c.end = t.now
		delete(t.broken, link)
	}
	if e.Reason == "broken" {
		t.broken[link] = &cut{from: e.From, to: e.To, begin: t.now, end: never}
		t.cuts = append(t.cuts, t.broken[link])
	}
}
