package teach

import (
	"fmt"
	"hash/fnv"
	"slices"
	"sort"
	"strconv"
	"time"

	"paxon/internal/traced"
	"paxon/sim"
	"paxon/sim/tell"
)

// Run is one schedule at one of its events, with the trace of all events that were seen. Going back replays
// the schedule: no state of a part is ever copied.
type Run struct {
	subject sim.Subject
	kind    kind
	session *sim.Session
	setting sim.Schedule // As it was opened, for the fields that no intervention changes.
	name    string       // Of its branch.
	author  author

	trace []sim.TraceEvent
	turns []turn // By event. The first one has the starts of the processes.
	style style
	noted int    // An event that is never folded: that of a verdict.
	drawn *chart // Nil if it must be drawn again.

	scratch []Square // The memory in which squares lists all instances.

	pause    func(event, of int) bool // As in Library.
	promises map[string]string        // As in Library.
	reasons  map[string]tell.Reason   // Of fallen properties.
	fall     *sim.Property            // The gravest at the last event that was seen.
}

// author says whose run it is. A branch has the author of the run that it continues.
type author int

const (
	byAnyone   author = iota // It is from a story, a search or free play.
	byStudent                // It has begun as an attempt at a task. No other run earns anything.
	bySolution               // It has begun as the shown solution of a task. No address or schedule has it.
)

// turn is what a run keeps of one event beside its trace.
type turn struct {
	end      int // Of its part of the trace.
	at       time.Duration
	coming   sim.Coming        // As Session.Last.
	hand     *sim.Intervention // Nil if the event happened by itself.
	vain     bool              // It is a retransmission that cannot arrive.
	survived []string          // The records that are durable after a crash.
}

// style is how a run is shown.
type style struct {
	words    tell.Words
	unfolded bool // Heartbeats and the like have columns.
}

func newRun(u sim.Subject, k kind, s sim.Schedule, promises map[string]string) *Run {
	r := &Run{
		subject: u, kind: k, promises: promises, name: "your run", reasons: map[string]tell.Reason{},
	}
	r.open(s)
	r.turns, r.fall = []turn{{end: len(r.trace)}}, r.gravest()
	return r
}

func (r *Run) open(s sim.Schedule) {
	r.setting = s
	r.session = r.subject.Open(s, sim.TraceTo(func(e sim.TraceEvent) { r.trace = append(r.trace, e) }))
	if len(r.turns) > 0 {
		r.trace = r.trace[:r.turns[r.seen()].end] // The starts are known.
	}
}

// Session is the session at the present event. The caller must not step or change it.
func (r *Run) Session() *sim.Session { return r.session }

// At is the number of the present event.
func (r *Run) At() int { return r.session.Events() }

func (r *Run) seen() int { return len(r.turns) - 1 }

// Trace is the trace up to the present event. The caller must not change it.
func (r *Run) Trace() []sim.TraceEvent { return r.trace[:r.turns[r.At()].end] }

// Of is the part of the trace that belongs to an event that was seen.
func (r *Run) Of(event int) []sim.TraceEvent {
	if event == 0 {
		return r.trace[:r.turns[0].end]
	}
	return r.trace[r.turns[event-1].end:r.turns[event].end]
}

// eventOf is the event that a line of the trace belongs to.
func (r *Run) eventOf(line int) int {
	return sort.Search(len(r.turns), func(n int) bool { return r.turns[n].end > line })
}

// Hash is a short hash of Trace. It leaves out looks, so a link survives a change of a process.Look.
func (r *Run) Hash() string {
	h := fnv.New32a()
	var line []byte
	for _, e := range r.Trace() {
		line = strconv.AppendInt(line[:0], e.Nanoseconds, 10)
		line = append(line, byte(e.Process), byte(e.From), byte(e.To), byte(e.Disk), byte(e.Instance))
		h.Write(append(append(append(line, e.Event...), traced.Plain(e.Text)...), e.Reason...))
	}
	return fmt.Sprintf("%08x", h.Sum32())
}

// Link is the whole run as it was seen, at the present event.
func (r *Run) Link() Link {
	s := r.session.Schedule()
	s.Events = r.seen()
	return Link{Schedule: s, At: r.At(), Hash: r.Hash()}
}

// Seek goes to an event, or as near to it as the run comes.
func (r *Run) Seek(event int) {
	if event < r.At() {
		r.open(r.session.Schedule())
	}
	for from := r.At(); r.At() < event && r.goesOn(from, r.At(), event) && r.Step(); {
	}
}

// Step goes to the next event, and returns false if there is none.
func (r *Run) Step() bool {
	at, done := r.At(), len(r.session.Done())
	if at < r.seen() {
		r.session.Skip(at + 1)
	} else if r.session.Step() {
		r.record(done)
	}
	return r.At() > at
}

// record notes the event that has just happened. Done is the number of interventions by hand before it.
func (r *Run) record(done int) {
	s, w := r.session, r.session.World()
	t := turn{end: len(r.trace), at: w.Now(), coming: s.Last()}
	if len(s.Done()) > done {
		t.hand = &s.Done()[done]
	}
	t.vain = r.isVain(t.coming)
	for _, e := range r.trace[r.turns[r.seen()].end:] {
		if e.Event == "violation" {
			r.fall = r.gravest()
		}
		if e.Event == "crash" {
			durable, _ := w.Host(e.Process).Store.Entries()
			for _, entry := range durable {
				t.survived = append(t.survived, fmt.Sprint(e.Process, entry.Key, w.Text(entry.Record)))
			}
		}
	}
	r.turns = append(r.turns, t)
}

// isVain says whether an event is a retransmission that cannot arrive at present.
func (r *Run) isVain(c sim.Coming) bool {
	w := r.session.World()
	return c.Name == sim.Retransmission && c.From != 0 && (!w.Host(c.From).Up() || w.Broken(c.To, c.From))
}

// Do makes an intervention the next event. Events that were seen beyond the present one are forgotten.
// Planned interventions stay.
func (r *Run) Do(i sim.Intervention) error {
	if err := r.session.Possible(i); err != nil {
		return err
	}
	r.cut()
	done := len(r.session.Done())
	if err := r.session.Do(i); err != nil {
		return err
	}
	r.record(done)
	r.settle()
	return nil
}

// cut forgets the events that were seen beyond the present one.
func (r *Run) cut() {
	if r.At() < r.seen() {
		r.trace, r.turns, r.drawn = r.Trace(), r.turns[:r.At()+1], nil
		r.fall = r.gravest()
		clear(r.reasons)
	}
}

// fork makes a second run with the same beginning. It has the planned interventions only if keep is set.
func (r *Run) fork(keep bool) *Run {
	f := &Run{
		subject: r.subject, kind: r.kind, promises: r.promises, style: r.style, fall: r.gravest(),
		reasons: map[string]tell.Reason{}, pause: r.pause, author: r.author,
		trace: slices.Clone(r.Trace()), turns: slices.Clone(r.turns[:r.At()+1]),
	}
	f.open(r.session.Schedule())
	f.session.Skip(r.At())
	if !keep {
		f.session.Forget()
	}
	return f
}

// settle lets a process take its messages to itself, unless they are shown.
func (r *Run) settle() {
	for !r.style.unfolded && r.session.TalksToItself() && r.Step() {
	}
}

// patience is how much virtual time may pass with nothing to show. It is above the longest time-out of Ω.
const patience = 320 * time.Millisecond

// until steps to the next event for which stop returns true. If none comes, it stays and returns false.
func (r *Run) until(stop func(event int) bool) bool {
	from, seen := r.At(), r.seen()
	s := r.session
	end := max(s.World().Now(), s.Schedule().Duration) + patience
	known := max(seen, r.subject.Recorded)
	for s.World().Now() < end || r.At() < known || len(s.Plans()) > 0 || s.Healed() && !s.Settled() {
		if !r.Step() {
			break
		}
		if stop(r.At()) {
			r.settle()
			return true
		}
	}
	r.Seek(seen)
	r.cut()
	r.Seek(from)
	return false
}

// Next goes to the next event that has a column, or that settles the run. It returns false if there is none.
func (r *Run) Next() bool {
	waits := r.session.Healed() && !r.session.Settled()
	return r.until(func(event int) bool { return r.chart().loud[event] || waits && r.session.Settled() })
}

// Back goes to the end of the column before.
func (r *Run) Back() {
	c := r.chart()
	n := c.of[r.At()]
	if n > 0 && r.At() <= c.columns[n].last {
		n--
	}
	r.Seek(c.columns[n].last)
}

// Onward goes to the next decision, delivery, election or violation. If none comes, it goes on for some
// columns.
func (r *Run) Onward() bool {
	const mostColumns = 100
	moved := false
	for n := 0; n < mostColumns && r.Next(); n++ {
		moved = true
		if c := r.chart(); c.columns[c.of[r.At()]].notable {
			break
		}
	}
	return moved
}
