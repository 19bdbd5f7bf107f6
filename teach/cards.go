package teach

import (
	"fmt"
	"maps"
	"slices"

	"paxon/consensus"
	"paxon/leader"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/tob"
)

// Card is the state of a process or of a shared disk, at a glance.
type Card struct {
	Name   string `json:"name"`
	Role   string `json:"role,omitempty"` // Empty unless the roles are separate.
	Down   bool   `json:"down,omitempty"`
	Liar   bool   `json:"liar,omitempty"`
	Marked bool   `json:"marked,omitempty"`
	Leader string `json:"leader,omitempty"`
	// Left is the part of its next time-out that has not passed, 0 if there is none.
	Left float64 `json:"left,omitempty"`
	// Copy is its copy of the latest instance. If the process is down, it is the stored one.
	Copy      string   `json:"copy,omitempty"`
	Volatile  bool     `json:"volatile,omitempty"`  // The copy is not durable yet.
	Permits   bool     `json:"permits,omitempty"`   // The copy has given permission.
	Permitted bool     `json:"permitted,omitempty"` // The process may skip a read.
	Operation string   `json:"operation,omitempty"`
	Squares   []Square `json:"squares,omitempty"`
	Queued    int      `json:"queued,omitempty"`   // Messages that wait for an acknowledgement.
	Unsynced  int      `json:"unsynced,omitempty"` // As Session.Unsynced.
	Cut       []string `json:"cut,omitempty"`      // The processes that it cannot reach.
	// Refuses has the reason for each of View.Calls that a process of CASPaxos cannot begin at present.
	Refuses map[string]string `json:"refuses,omitempty"`
}

// Square is an instance at a process.
type Square struct {
	Instance register.Instance `json:"instance"`
	State    string            `json:"state"` // "hole", "proposed", "decided" or "delivered".
	Text     string            `json:"text"`

	value register.Value
}

// mostSquares is how many instances a card shows.
const mostSquares = 4

func (r *Run) cards() (cards []Card) {
	w := r.session.World()
	for _, p := range w.All() {
		cards = append(cards, r.card(p))
	}
	for disk, name := range r.lanes()[len(cards):] {
		merged := map[register.Instance]register.Copy{}
		for key, block := range w.Disks.Blocks(disk) {
			m, b := merged[register.Instance(key)], block.Block
			if m.Written.Less(b.Written) {
				m.Written, m.Value = b.Written, b.Value
			}
			m.Read = slices.MaxFunc([]register.Round{m.Read, b.Read}, register.Round.Compare)
			merged[register.Instance(key)] = m
		}
		_, text := r.latestCopy(merged)
		cards = append(cards, Card{Name: name, Down: w.Disks.Gone(disk), Copy: text})
	}
	return cards
}

func (r *Run) card(p process.ID) Card {
	s, w, c := r.session, r.session.World(), r.chart()
	card := Card{Name: p.String(), Down: !w.Host(p).Up(), Liar: w.Lies(p), Unsynced: s.Unsynced(p)}
	card.Role, card.Squares = r.subject.Variant.Roles.Name(p), r.squares(p, mostSquares)
	stored, copies, links := r.stored[register.Copy](p), r.inside(p).copies(), r.inside(p).links()
	if len(copies) == 0 {
		copies = stored
	}
	l, text := r.latestCopy(copies)
	promise := r.stored[register.Promise](p)[0]
	if copies[l].Read.Max(copies[l].Written).Less(promise.Round) {
		text = c.say(tell.Label(promise.String()))
	}
	card.Copy, card.Permits, card.Permitted = text, copies[l].Permitted, len(r.permitted(p)) > 0
	card.Volatile = !w.Volatile && w.Disks == nil &&
		(copies[l].Read != stored[l].Read || copies[l].Written != stored[l].Written)
	if h := r.held(int(p)); card.Down && w.Volatile && h.promised != "" {
		card.Copy = c.say(h.label())
	}
	if r.byzantine() {
		vote, durable := r.vote(p)
		card.Copy, card.Volatile = c.say(vote), !durable
	}
	if r.hasTerms() {
		card.Copy = r.replica(p).vote()
	}
	if r.subject.Rig != nil || len(s.Calls()) == 0 || !slices.Contains(r.acceptors(), p) {
		card.Copy = "" // The level or the role has no use for copies.
	}
	r.kind.completeCard(r, &card, p)
	if c.dense() && card.Copy != "" { // The copy and the squares share a row.
		card.Squares = card.Squares[max(0, len(card.Squares)-1):]
	}
	if n := len(card.Squares); n > 0 && r.isTaped() && card.Squares[0].Instance > 1 {
		card.Operation = fmt.Sprint(uint64(card.Squares[n-1].Instance), " in all")
	}
	if q := r.leader(p); q != 0 {
		card.Leader = q.String()
	}
	for _, q := range w.All() {
		if links != nil {
			card.Queued += links.Kept(q)
		}
		if w.Broken(p, q) {
			card.Cut = append(card.Cut, q.String())
		}
	}
	for _, e := range slices.Backward(s.Coming()) {
		if e.To == p && e.Name == sim.TimeOut && e.At > w.Now() {
			card.Left = float64(100*(e.At-w.Now())/(e.At-e.Since)) / 100
		}
	}
	for _, op := range c.spans {
		if op.process == p && op.kind == "operation" && op.lasts(r.At()) {
			card.Operation = c.say(op.call.Name+" "+op.call.In) + " " + op.dots(r.At())
		}
	}
	return card
}

func (r *Run) acceptors() []process.ID {
	return r.subject.Variant.Roles.AcceptorsOf(r.session.World().All())
}

// latestCopy finds the highest instance of some copies, and the label of its copy.
func (r *Run) latestCopy(copies map[register.Instance]register.Copy) (register.Instance, string) {
	if len(copies) == 0 {
		return 0, "empty"
	}
	l := slices.Max(slices.Collect(maps.Keys(copies)))
	text := tell.Label(copies[l].String())
	if l > 1 {
		text = fmt.Sprintf("L%d %s", l, text)
	}
	return l, r.chart().say(text)
}

// stored are the durable records of a process that have a type, by their keys. A copy has its instance as
// the key. A record for all instances, such as a promise of the season multi, has 0.
func (r *Run) stored[T any](p process.ID) map[register.Instance]T {
	records := map[register.Instance]T{}
	durable, _ := r.session.World().Host(p).Store.Entries()
	for _, e := range durable {
		if record, is := e.Record.(T); is {
			records[register.Instance(e.Key)] = record
		}
	}
	return records
}

// leader is the process that p elects, 0 for none.
func (r *Run) leader(p process.ID) process.ID {
	if elects, is := r.session.World().Host(p).Actor().(leader.Leader); is && r.session.Ended() == nil {
		if q, ok := elects.Leader(); ok {
			return q
		}
	}
	return 0
}

// permitted lists the instances that a process may write without a read.
func (r *Run) permitted(p process.ID) (all []register.Instance) {
	if !r.subject.Variant.Permission {
		return nil
	}
	if array := as[consensus.Array](r.inside(p).field("consensus")); array != nil {
		window, highest := register.Instance(r.setting.Limits.Window), array.Highest()
		for l := highest - min(highest, window) + 1; l <= highest+window; l++ {
			if array.Permitted(l) {
				all = append(all, l)
			}
		}
	}
	return all
}

// squares lists the latest instances as a process knows them.
func (r *Run) squares(p process.ID, most int) (all []Square) {
	all = r.scratch[:0]
	set := func(l register.Instance, state string, v register.Value) {
		for len(all) < int(l) {
			all = append(all, Square{Instance: register.Instance(len(all) + 1), State: "hole"})
		}
		if l > 0 && all[l-1].State != "delivered" {
			all[l-1] = Square{Instance: l, State: state, value: v}
		}
	}
	observations, incarnation := r.session.Observations(), r.session.World().Host(p).Incarnation()
	for n := range observations {
		switch o := &observations[n]; {
		case o.Process != p:
		case o.Kind == sim.Recovered:
			all = all[:min(len(all), int(o.Instance)-1)]
		case o.Kind == sim.Deliver:
			set(o.Instance, "delivered", o.Value)
		case o.Incarnation != incarnation:
		case o.Kind == sim.InvokePropose:
			set(o.Instance, "proposed", o.Value)
		case o.Kind == sim.ReturnPropose && o.OK:
			set(o.Instance, "decided", o.Value)
		}
	}
	if r.isTaped() {
		all = r.deliveries(p)
	} else if r.session.Elects() {
		for l, decision := range r.inside(p).field("broadcast").field("awaiting").byInstance() {
			v := as[register.Value](decision.field("value"))
			c := r.inside(p).copies()[l]
			if v == nil && !c.Written.Less(as[register.Round](decision.field("round"))) {
				v = c.Value // The DECISION has named only its round.
			}
			set(l, "decided", v)
		}
	}
	r.scratch, all = all, append([]Square(nil), latest(all, most)...)
	for n, s := range all {
		if len(s.value) > 0 || s.State == "delivered" {
			all[n].Text = tell.Label(tob.Describe(s.value))
		} else if s.State == "decided" {
			all[n].Text = "?"
		}
	}
	return all
}
