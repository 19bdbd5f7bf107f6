package teach

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"paxon/sim"
	"paxon/sim/tell"
)

// Desk is the state of one page. The first request must be "load", unless it is a search.
type Desk struct {
	Library Library
	// Progress hears how many runs a search has done, and of how many. It may be nil.
	Progress func(runs, of int)

	content  Content
	style    style
	branches []*Run
	run      *Run     // The branch that is shown.
	story    *telling // Nil if there is none.
	attempt  *Run     // The student's own run that was shown last.
	judged   *Run     // That of the verdict, nil if another is open.
	errand   *errand  // The request that has paused, nil if none has.
}

// Request is an action on the page. Op names it:
//
//	load                  takes Content, and opens the fragment Text; the reply lists the compositions
//	visit                 opens the fragment Text: a link, or story=NAME&step=N
//	open                  begins the run Text, as the order of a story does
//	import                opens the schedule.json that Text holds
//	next, back, onward    as the methods of Run
//	seek                  goes to event Number
//	turn                  goes Number sentences on in a story, and otherwise one column
//	wave                  lets the messages in flight arrive, but stays within a story's step or a solution
//	replay                goes to the beginning of that step or solution
//	solve, again          show the solution of the task; begin a new attempt at it
//	resume, stop          go on with a request that is Busy; end it
//	order                 does the intervention Text; in the past, it does so on a new branch
//	deliver               lets the message with the key Text arrive, and its answer leave
//	branch                shows branch Number
//	adopt                 opens the link Text as a new branch
//	words, unfold         take the vocabulary Text; unfold if Number is 1
//	explain               replies with the details of Text: a lane, an arrow or a coming event
//	link                  replies with the fragment of the screen, or of its run if Number is 1
//	export                replies with the files of the kind Text
//	hunt, shorten         search from the link Text, with the seed Number, and reply with a link
type Request struct {
	Op      string   `json:"op"`
	Text    string   `json:"text,omitempty"`
	Number  int      `json:"number,omitempty"`
	Content *Content `json:"content,omitempty"`
	Sliced  bool     `json:"sliced,omitempty"` // A long request may reply with Busy.
	// Attempts are earlier values of Telling.Attempt. A story that opens goes on with the first of its own,
	// unless the fragment has an attempt.
	Attempts []string `json:"attempts,omitempty"`
}

// Reply answers a request. It has a view unless the request only asks for something.
type Reply struct {
	View         *View         `json:"view,omitempty"`
	Notice       string        `json:"notice,omitempty"` // Why the request did less than it asked for.
	Link         string        `json:"link,omitempty"`
	Sections     []Section     `json:"sections,omitempty"`
	Files        []File        `json:"files,omitempty"`
	Variants     []string      `json:"variants,omitempty"`
	Compositions []Composition `json:"compositions,omitempty"` // The variants, with their groups.
	Offered      []Composition `json:"offered,omitempty"`      // About a dozen, with plain texts.
	Busy         *Busy         `json:"busy,omitempty"`
}

func (d *Desk) handle(q Request) (reply Reply) {
	var err error
	switch {
	case q.Op == "hunt" || q.Op == "shorten":
		reply.Link, err = d.search(q)
	case q.Op == "load":
		d.Library = d.Library.taped(q.Content)
		d.content, reply.Variants = *cmp.Or(q.Content, &Content{}), d.Library.variants()
		reply.Compositions, reply.Offered = d.Library.compositions(), offered()
		if err = d.visit(q.Text, q.Attempts...); d.run == nil {
			err = errors.Join(err, d.visit(firstRun))
		}
		reply.View = d.view()
	case d.run == nil:
		err = fmt.Errorf("the request %.20q: expected load first", q.Op)
	case (q.Op == "solve" || q.Op == "again") && !d.story.atTask():
		reply.View, err = d.view(), errors.New("there is no task: go to the end of a story")
	case q.Op == "link":
		reply.Link = d.link(q.Number == 1)
	case q.Op == "explain":
		reply.Sections, err = d.run.explain(q.Text)
	case q.Op == "export":
		reply.Files, err = d.export(q.Text)
	default:
		err = d.change(q)
		reply.View = d.view()
	}
	if err != nil {
		reply.Notice = err.Error()
	}
	return reply
}

// firstRun is the fragment that a page opens if it has no other.
const firstRun = "run=paxos&level=consensus"

var errCalm = errors.New("nothing more happens by itself: give a process work, or release a held event")

func (d *Desk) change(q Request) (err error) {
	switch q.Op {
	case "visit":
		return d.visit(q.Text, q.Attempts...)
	case "open":
		return d.replace(d.Library.opened(q.Text, true))
	case "import":
		return d.replace(d.Library.imported(q.Text))
	case "order":
		return d.order(q.Text)
	case "deliver":
		return d.deliver(q.Text)
	case "adopt":
		return d.adopt(q.Text, "found for you")
	case "solve":
		return d.solve()
	case "again":
		d.again()
	case "replay":
		return d.replay()
	case "branch":
		d.show(d.branches[max(0, min(q.Number, len(d.branches)-1))])
	case "words":
		d.style.words, err = tell.ParseWords(q.Text)
	case "unfold":
		d.style.unfolded = q.Number == 1
	default:
		return d.move(q)
	}
	d.run.restyle(d.style)
	return err
}

func (d *Desk) move(q Request) error {
	moved := true
	switch told := d.scene() != nil; {
	case q.Op == "turn" && d.story != nil:
		d.turn(q.Number)
	case q.Op == "next" && told:
		d.nextInStory()
	case q.Op == "back" && told:
		d.backInStory()
	case q.Op == "back" && d.run == d.attempt && d.story.atTask() && !d.tried():
		d.turn(-1)
	case q.Op == "next", q.Op == "turn" && q.Number > 0:
		moved = d.run.Next()
	case q.Op == "back", q.Op == "turn":
		from := d.run.At()
		if d.run.Back(); from-d.run.At() > longWay {
			return fmt.Errorf("%d events with only heartbeats and the like were passed over", from-d.run.At())
		}
	case q.Op == "wave":
		_, end := d.played()
		moved = d.run.wave(end) || end >= 0
	case q.Op == "onward":
		moved = d.run.Onward()
	case q.Op == "seek":
		d.run.Seek(q.Number)
		moved = d.run.At() >= q.Number
	default:
		return fmt.Errorf("the request %.20q: expected one that teach.Request lists", q.Op)
	}
	if d.catchUp(); !moved && d.run.isTaped() {
		d.run.Seek(d.run.subject.Recorded) // Only folded events are left.
	}
	if !moved {
		return cmp.Or(d.run.session.Ended(), errCalm)
	}
	return nil
}

func (d *Desk) clear() { d.branches, d.story, d.attempt, d.judged = nil, nil, nil, nil }

// show makes a run the present branch.
func (d *Desk) show(r *Run) {
	if !slices.Contains(d.branches, r) {
		d.branches = append(d.branches, r)
	}
	if r.author == byStudent {
		d.attempt = r
	}
	d.run = r
	r.restyle(d.style)
}

// replace makes a run the only one, unless it could not be opened.
func (d *Desk) replace(r *Run, err error) error {
	if r != nil {
		d.clear()
		d.show(r)
	}
	return err
}

// judge opens the runs of a verdict.
func (d *Desk) judge(v *Verdict) error {
	if err := d.visit(cmp.Or(v.Link, d.content.Start, firstRun)); err != nil {
		return err
	}
	d.judged, d.run.noted, d.run.drawn = d.run, d.run.At(), nil
	if v.Sound == "" {
		return nil
	}
	d.run.name = "your part"
	defer d.show(d.judged)
	return d.adopt(v.Sound, "a sound part")
}

// adopt opens a run that was made from the present one, as a new branch. It is never the student's own.
func (d *Desk) adopt(fragment, name string) error {
	r, err := d.Library.linked(fragment)
	if r != nil {
		r.name = name
		if d.run.author == bySolution {
			r.author = bySolution
		}
		d.show(r)
	}
	return err
}

// order does an intervention. If the run has a future, or must stay as it is, a new branch takes it.
func (d *Desk) order(line string) error {
	r := d.run
	i, err := r.parse(line)
	if err == nil {
		err = r.inWords(r.session.Possible(i))
	}
	if err != nil {
		return err
	}
	keep := d.story.atTask() && d.story.Task.Keep
	planned := len(r.session.Plans()) > 0 || r.session.Schedule().Duration > 0 && !r.session.Healed()
	if r.At() < r.seen() || planned && !keep || d.story.owns(r) || r == d.judged {
		d.show(r.fork(keep))
		i.Rank = 1
		d.run.name = "what if " + tell.Pretty(i.What())
	}
	return d.run.Do(i)
}

// deliver lets a message arrive. Until its receiver sends something, that process also gets its fsyncs and
// the timers that are shorter. The stage shows neither, so the tap would seem to have no answer.
// A message that ends a call has its answer, which stays the last event.
func (d *Desk) deliver(key string) error {
	from := d.run.At()
	if err := d.order("now " + key); err != nil {
		return err
	}
	r := d.run
	to := r.turns[from+1].coming.To
	for range mostInWave {
		coming := r.session.Coming()
		n := slices.IndexFunc(coming, func(c sim.Coming) bool {
			own := c.Name == sim.Fsync || c.Name == sim.Timer && c.At-c.Since < sim.Calm
			return own && c.To == to && !c.Held && !c.Blocked
		})
		sent := slices.ContainsFunc(coming, func(c sim.Coming) bool { return travels(c) && c.Cause > from })
		if n < 0 || sent || r.endsCall() {
			break
		}
		if err := r.Do(r.session.Aim(sim.ActNow, coming[n])); err != nil {
			return err
		}
	}
	return nil
}

// endsCall says whether the present column has the outcome of a call, in a run without a log.
func (r *Run) endsCall() bool {
	c := r.chart()
	hasCalls := r.setting.Level == sim.LevelRegister || r.setting.Level == sim.LevelConsensus
	return hasCalls && c.columns[c.of[r.At()]].notable
}

func (d *Desk) solve() error {
	r, err := d.story.Task.solved(d.story.scenes)
	if err == nil {
		d.show(r)
	}
	return err
}

// huntRuns is how many random runs one search does.
const huntRuns = 4000

func (d *Desk) search(q Request) (fragment string, err error) {
	r, err := d.Library.linked(q.Text)
	if err != nil {
		return "", err
	}
	if q.Op == "hunt" && !r.hunted() {
		return "", fmt.Errorf("a search in %s: expected a variant whose mistakes random runs can find; "+
			"break this one by hand, as the stories of CASPaxos do", r.setting.Variant)
	}
	r.session.Forget()
	s, found := r.session.Schedule(), true
	if q.Op == "shorten" {
		s, err = r.subject.Shorten(s)
	} else {
		s, found = sim.Hunt{
			Subject: r.subject, From: s, Seed: uint64(q.Number) * huntRuns, Runs: huntRuns,
			Progress: func(runs int) bool {
				if d.Progress != nil {
					d.Progress(runs, huntRuns)
				}
				return true
			},
		}.Find()
	}
	if !found {
		return "", fmt.Errorf("no further property fell in %d random runs from here; "+
			"another search tries others", huntRuns)
	}
	if err != nil {
		return "", err
	}
	return Fragment(Link{Schedule: s, At: s.Events}), nil
}
