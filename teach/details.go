package teach

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/internal/tooling/caption"
	"paxon/internal/traced"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/tob"
)

// Section is a part of an explanation: a text, a table, or both. Its rounds are whole.
type Section struct {
	Title string     `json:"title"`
	Text  string     `json:"text,omitempty"`
	Head  []string   `json:"head,omitempty"`
	Rows  [][]string `json:"rows,omitempty"`
}

// mostRows is how many of the latest operations, and of the latest instances, are listed.
const mostRows = 24

func (s *Section) add(cells ...any) {
	row := make([]string, len(cells))
	for n, cell := range cells {
		row[n] = cmp.Or(fmt.Sprint(cell), "–")
	}
	s.Rows = append(s.Rows, row)
}

// explain gives the details of a lane, by its name, or of an arrow or a coming event, by its key.
func (r *Run) explain(key string) ([]Section, error) {
	var sections []Section
	lane, processes := slices.Index(r.lanes(), key), len(r.session.World().All())
	arrow, notArrow := strconv.Atoi(strings.TrimPrefix(key, "arrow "))
	switch p, arrows := process.ID(lane+1), r.chart().arrows; {
	case lane >= processes:
		sections = []Section{r.blocks(lane - processes)}
	case lane >= 0 && r.isTaped():
		sections = []Section{r.instances(p), r.records(p)}
	case lane >= 0:
		sections = []Section{
			r.copies(p), r.operations(p), r.instances(p), r.detector(p), r.queues(p), r.records(p),
			{
				Title: "All fields", Head: []string{"field", "value", "in the paper"},
				Rows: fieldsOf(r.kind.parts(r, p)),
			},
		}
	case notArrow == nil && arrow >= 0 && arrow < len(arrows):
		a := arrows[arrow]
		sections = []Section{r.origin(tell.Pretty(a.text), tell.Name(a.text), a.text, a.begin)}
		sections[0].add("end", a.end, r.turns[a.end].at, r.sentence(a.end))
	default:
		found, err := r.matching(key)
		if err != nil {
			return nil, err
		}
		sections = []Section{r.origin(describe(found[0]), found[0].Name, found[0].Text(), found[0].Cause)}
		sections[0].add("due", "", found[0].At, tell.Pretty(found[0].Text()))
	}
	for n := range sections {
		s, say := &sections[n], r.style.words.Say
		s.Title, s.Text = say(s.Title), say(s.Text)
		for _, row := range s.Rows {
			for n := 1; n < len(row); n++ {
				row[n] = say(row[n])
			}
		}
	}
	return slices.DeleteFunc(sections, func(s Section) bool { return s.Text == "" && len(s.Rows) == 0 }), nil
}

func (r *Run) origin(title, name, text string, cause int) Section {
	s := Section{Title: title, Head: []string{"stage", "event", "time", "detail"}}
	if !traced.Parse(text).Noted { // Such a message may share its name with a built-in one.
		s.Text = cmp.Or(caption.Meaning(name, r.byzantine()), meanings()[name])
	} else {
		s.Text = r.kind.meaning(name)
	}
	s.add("cause", cause, r.turns[cause].at, r.sentence(cause))
	return s
}

// meanings explain messages and other coming events, by name.
func meanings() map[string]string {
	const refusal = "The copy has seen a higher round, and names it. The operation aborts."
	return map[string]string{
		"READ":      "The sender asks a copy for its value, and for a promise to reject all lower rounds.",
		"ackREAD":   "The copy promises to reject lower rounds. It reports its value and its round.",
		"WRITE":     "The sender asks a copy to accept a value. A higher round prevents that.",
		"ackWRITE":  "The copy has accepted the value. The write commits when a quorum has done so.",
		"nackREAD":  refusal,
		"nackWRITE": refusal,
		"FORWARD":   "The sender hands broadcast messages to the process that it elects.",
		"DECISION":  "The instance is decided. A receiver that lacks the value pulls it.",
		"PULL":      "The sender is behind, and asks for the batches that it lacks.",
		"UPDATE":    "The sender answers a PULL with batches from its history.",
		"HEARTBEAT": "The sender is up. It reports the processes that it hears, and its progress.",
		"ACK":       "The links acknowledge packets, so that their retransmission ends.",

		sim.TimeOut:         "Ω suspects the process unless a heartbeat comes first.",
		sim.Beat:            "Ω sends a heartbeat to all other processes.",
		sim.Retransmission:  "The links send their queue again if it has not moved since the last time.",
		sim.Acknowledgement: "The links send an ACK unless another packet has carried it.",
		sim.Fsync:           "The record becomes durable. A crash before that may erase it.",
	}
}

func (r *Run) copies(p process.ID) Section {
	s := Section{Title: "Copies", Head: []string{"instance", "in memory", "on disk", "gave permission for"}}
	memory, stored := r.inside(p).copies(), r.stored[register.Copy](p)
	both := maps.Clone(stored)
	maps.Copy(both, memory)
	for _, l := range slices.Sorted(maps.Keys(both)) {
		var cells [3]string
		for n, copies := range []map[register.Instance]register.Copy{memory, stored} {
			if c, has := copies[l]; has {
				cells[n] = tell.Label(c.String())
			}
		}
		if both[l].Permitted {
			cells[2] = fmt.Sprintf("L%d", uint64(l)+r.setting.Limits.Window)
		}
		s.add(fmt.Sprintf("L%d", l), cells[0], cells[1], cells[2])
	}
	for _, l := range r.permitted(p) {
		s.Text += fmt.Sprintf("%v may write L%d without a read. ", p, l)
	}
	return s
}

func (r *Run) operations(p process.ID) Section {
	s := Section{Title: "Operations", Head: []string{"operation", "acknowledged by", "outcome"}}
	for _, op := range r.chart().spans {
		if op.process != p || op.kind != "operation" || op.begin > r.At() {
			continue
		}
		outcome := cmp.Or(op.outcome, "given up")
		if op.lasts(r.At()) {
			outcome = "in flight"
		}
		s.add(labelled(op.text, op.instance), strings.Join(op.answered(r.At()), ", "), outcome)
	}
	s.Rows = s.Rows[max(0, len(s.Rows)-mostRows):]
	return s
}

func (r *Run) instances(p process.ID) Section {
	s := Section{Title: "Instances", Head: []string{"instance", "state", "value", "client and sequence"}}
	for _, square := range r.squares(p, mostRows) {
		var clients []string
		if strings.HasPrefix(tob.Describe(square.value), "[") {
			for m := range tob.Unpack(square.value) {
				clients = append(clients, fmt.Sprintf("%v #%d", m.Client, m.Sequence))
			}
		}
		s.add(fmt.Sprintf("L%d", square.Instance), square.State, square.Text, strings.Join(clients, ", "))
	}
	return s
}

func (r *Run) detector(p process.ID) Section {
	if r.byzantine() {
		return r.views(p)
	}
	s := Section{
		Title: "Ω",
		Head:  []string{"process", "is heard", "hears " + p.String(), "is fit", "epoch", "time-out"},
	}
	inside := r.inside(p).field("omega")
	part := as[omega.Part](inside)
	if part == nil || r.session.Ended() != nil {
		return s
	}
	trusted, _ := part.Trusted()
	s.Text = fmt.Sprintf("Ω at %v trusts %s.", p, leaderName(trusted))
	if q := r.session.Elected(p); q != 0 {
		s.Text += fmt.Sprintf(" The election of %v by hand overrules it.", q)
	}
	heardBy, unfit := []process.ID{p}, ""
	for _, other := range inside.field("others").elements() {
		is := func(name string) bool { return as[bool](other.field(name)) }
		q := as[process.ID](other.field("id"))
		if q == 0 {
			return s // Another detector: its fields are listed below.
		}
		s.add(q, yes(is("onList")), yes(is("hearsMe")), yes(is("fit")), part.Epoch(q),
			as[time.Duration](other.field("timeout")))
		if is("onList") && is("hearsMe") {
			if heardBy = append(heardBy, q); is("ahead") {
				unfit = "it lags behind " + q.String()
			}
		}
	}
	acceptors := r.acceptors()
	heardBy = slices.DeleteFunc(heardBy, func(q process.ID) bool { return !slices.Contains(acceptors, q) })
	switch {
	case !slices.Contains(r.subject.Variant.Roles.ProposersOf(r.session.World().All()), p):
		unfit = "it is no proposer"
	case !inside.field("healthy").IsValid():
	case !as[bool](inside.field("healthy")):
		unfit = "its disk hangs"
	case as[bool](inside.field("Alone")) && !r.subject.Variant.MajorityLeads:
	case !r.subject.Variant.Enough.Both(acceptors, heardBy):
		unfit = "it knows of no quorum that hears it"
	}
	if unfit != "" {
		s.Text += fmt.Sprintf(" %v is not fit to lead: %s.", p, unfit)
	}
	return s
}

func yes(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}

func (r *Run) queues(p process.ID) Section {
	s := Section{Title: "Retransmission", Head: []string{"to", "message", "the timer fires in"}}
	for _, peer := range r.inside(p).field("links").field("peers").elements() {
		q, due := as[process.ID](peer.field("id")), ""
		for _, e := range r.session.Coming() {
			if e.Target == (sim.Target{Name: sim.Retransmission, From: q, To: p}) {
				due = max(0, e.At-r.session.World().Now()).String()
			}
		}
		for _, entry := range peer.field("queue").elements() {
			if body := as[any](entry.field("body")); body != nil {
				s.add(q, r.kind.queued(body), due)
			}
		}
	}
	return s
}

func (r *Run) records(p process.ID) Section {
	s := Section{Title: "Disk", Head: []string{"space and key", "record", "durable"}}
	durable, inFlight := r.session.World().Host(p).Store.Entries()
	for n, e := range slices.Concat(durable, inFlight) {
		text := "lower keys are forgotten"
		if e.Record != nil {
			text = tell.Label(r.session.World().Text(e.Record))
		}
		s.add(fmt.Sprintf("%d/%d", e.Space, e.Key), text, yes(n < len(durable)))
	}
	return s
}

func (r *Run) blocks(disk int) Section {
	s := Section{
		Title: "Blocks", Text: "Each process writes its own block of an instance, and reads those of all.",
		Head: []string{"instance", "owner", "block"},
	}
	for key, b := range r.session.World().Disks.Blocks(disk) {
		s.add(fmt.Sprintf("L%d", key), b.Owner, tell.Label(b.Block.String()))
	}
	return s
}
