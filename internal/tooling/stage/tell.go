package stage

import (
	"fmt"
	"slices"
	"strings"

	"paxon/process"
	"paxon/register"
	"paxon/sim/shrink"
)

// retold shortens a branch that has failed, and plays it again. The stage then has the whole story.
func (b *branch) retold() *Stage {
	if len(b.moves) == 0 { // A constructor has failed.
		return b.Stage
	}
	moves := slices.Clone(b.moves)
	moves[len(moves)-1].events = mostMoveEvents // A panic ends an event before it counts.
	shortest, _, err := shrink.Task[move]{
		Schedule: moves, Budget: mostPlays, Simpler: move.simpler,
		Play: func(candidate []move) ([]move, bool) {
			again := b.replay(candidate, nil)
			return candidate, again.failed() && again.property == b.property
		},
	}.Minimal()
	if err == nil { // Otherwise the part is not deterministic, which the layer Hygiene reports.
		moves = shortest
	}
	t := &teller{stored: map[process.ID][]string{}}
	again := b.replay(moves, t)
	again.steps = t.lines
	return again.Stage
}

// replay plays moves in a new branch like b. The teller may be nil.
func (b *branch) replay(moves []move, t *teller) *branch {
	again := newBranch(b.subject, b.assumptions, b.World.Seed)
	again.teller = t
	for _, m := range moves {
		if again.violated() {
			break
		}
		t.begins(len(again.moves)+1, m)
		again.protect(func() { again.play(m, nil) })
		t.ends(again)
	}
	again.demandAgreement(1, again.attempts)
	return again
}

// teller writes the story of a branch, in which each move is a step. A step has begins first and ends last,
// and the other calls between them. A nil teller writes nothing.
type teller struct {
	lines     []string
	step      int                     // The first line of the present step.
	stored    map[process.ID][]string // The records after the step before.
	committed []*Attempt
}

// addf adds a line to the present step, unless the step has it.
func (t *teller) addf(format string, args ...any) {
	if line := "  " + fmt.Sprintf(format, args...); !slices.Contains(t.lines[t.step:], line) {
		t.lines = append(t.lines, line)
	}
}

func (t *teller) begins(step int, m move) {
	if t == nil {
		return
	}
	clauses := []string{fmt.Sprintf("step %d: only %v hear each other", step, m.group.list())}
	for _, c := range []struct {
		applies bool
		text    string
	}{
		{m.trusted, fmt.Sprintf("all but %v are suspected", m.proposer)},
		{m.slow != 0, fmt.Sprintf("the disk of %v is slow", m.slow)},
		{m.pause > 0, "time passes first"},
		{m.patience > 0, "timers may fire"},
		{m.resume, "delayed messages go on"},
		{m.order != 0, "messages overtake each other"},
		{m.events < mostMoveEvents, fmt.Sprintf("the step is cut short after %d events", m.events)},
	} {
		if c.applies {
			clauses = append(clauses, c.text)
		}
	}
	t.step = len(t.lines)
	t.lines = append(t.lines, strings.Join(clauses, "; "))
}

func (t *teller) restarts(p process.ID) {
	if t != nil {
		t.addf("%v restarts", p)
	}
}

func (t *teller) proposes(m move, k register.Round) {
	if t != nil {
		t.addf("%v proposes %v in round %v", m.proposer, m.proposal(), k)
	}
}

func (t *teller) arrivesLate(x *message) {
	if t != nil {
		t.addf("%v gets a late message that %v sent in step %d: %+v", x.to, x.from, x.hop, x.body)
	}
}

// ends tells the records that the step has changed, and the attempts that have committed in it.
func (t *teller) ends(b *branch) {
	if t == nil {
		return
	}
	for _, p := range b.World.All() {
		durable, inFlight := b.World.Host(p).Store.Entries()
		var records []string
		for _, e := range durable {
			record := fmt.Sprintf("%+v", e.Record)
			if !slices.Contains(t.stored[p], record) {
				t.addf("%v has stored %s", p, record)
			}
			records = append(records, record)
		}
		t.stored[p] = records
		if b.failed() { // The failure may have come before the fsync of the record that causes it.
			for _, e := range inFlight {
				t.addf("%v is storing %+v", p, e.Record)
			}
		}
	}
	for _, a := range b.attempts {
		if a.Committed && !slices.Contains(t.committed, a) {
			t.committed = append(t.committed, a)
			t.addf("%v has committed %v in round %v", a.Round.Process, a.Value, a.Round)
		}
	}
}
