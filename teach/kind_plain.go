package teach

import (
	"cmp"
	"fmt"
	"strings"

	"paxon/internal/killboard/flawed"
	"paxon/internal/tooling/scene"
	"paxon/internal/tooling/testfile"
	"paxon/internal/traced"
	"paxon/process"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/teach/internal/protocols"
)

// plain is the kind of the protocols that choose one value for each instance, and of a learner's parts.
type plain struct{}

func (plain) subject(l Library, name string) (sim.Subject, error) {
	v, err := flawed.Find(name, l.Catalog.ByName)
	return sim.Subject{Variant: v}, err
}

func (plain) setting(string) (level sim.Level, processes int) { return "", 0 }

func (plain) check(sim.Schedule) error { return nil }

func (plain) hunted(string) bool { return true }

func (plain) calls(r *Run) []sim.Call { return r.session.Calls() }

func (plain) test(s sim.Schedule, comment, file string) string {
	t := testfile.Test{Comment: comment, Package: "paxon/sim/replay", Check: "Holds", Schedule: file}
	if s.Property != "" {
		t.Check = "Falls"
	}
	if _, unknown := (Library{}).Subject(s.Variant); unknown != nil {
		t.Program = "your program"
	}
	return t.Source()
}

// rules has no text for a learner's part, and for an election without Ω.
func (plain) rules(r *Run) (title, text string) {
	onlyElects := r.setting.Level == sim.LevelLeader
	if r.subject.Rig != nil || onlyElects && !r.showsDetectors() {
		return "", ""
	}
	p := protocols.ByLineage()[r.lineage()]
	if r.lineage() == "" {
		broken, _ := flawOf(r.subject.Variant.Name)
		p = protocols.ByLineage()[soundLineage(broken)]
	}
	title, text = p.Title, p.Lines
	if onlyElects {
		title, text = "Leader election", protocols.ElectionLines
	}
	if r.setting.Level == sim.LevelRegister && text == protocols.ClassicLines { // Nobody adopts or decides.
		title, text = "A register", protocols.ClassicCopy
	}
	if r.lineage() == "" {
		title += ", as it should be"
	}
	return title, text
}

func (plain) storyRules(_ *Run, all []scene.Line) []scene.Line { return all }

func (plain) amendSigns(*Run, map[string]bool) {}

func (plain) ordered(all []Property) []Property { return all }

func (plain) explain(r *Run, fallen sim.Property, shown *Property) {
	if len(fallen.Witnesses) > 1 {
		shown.Moments = append(shown.Moments, r.moment("The promise", fallen.Witnesses[0].Event))
	}
	reason := r.reason(fallen)
	shown.Reason = r.unbracketed(reason.Text)
	if reason.Cause >= 0 {
		shown.Moments = append(shown.Moments, r.moment(causeRole, r.eventOf(reason.Cause)))
	}
}

func (plain) cast(r *Run, a *scene.Actor, cards []Card, n int) {
	switch card := cards[n]; {
	case r.hasTerms():
		r.castReplica(a, process.ID(n+1))
	case n < r.setting.Processes && !card.Down && !a.Leads && r.showsElections(cards):
		a.Facts = append(a.Facts, scene.Fact{Text: "elects " + cmp.Or(card.Leader, "nobody")})
	}
}

func (plain) completeCard(*Run, *Card, process.ID) {}

func (plain) parts(r *Run, p process.ID) inside { return r.inside(p) }

// byMajority is false for a broken composition and a learner's part, whose quorums may be anything.
func (plain) byMajority(r *Run) bool { return r.lineage() != "" }

func (plain) rewritable() bool { return false }

func (plain) fewValues(all []string) []string { return latest(all, mostValues) }

func (plain) after(_ *Run, _ traced.Text, usual string) string { return usual }

func (plain) mark(r *Run, event int, e sim.TraceEvent) (kind string, values []string) {
	switch t := traced.Parse(e.Text); {
	case e.Event == "crash", e.Event == "start", e.Event == "violation":
		return e.Event, nil
	case e.Event == "durable" && !r.session.World().Volatile:
		return "fsync", nil
	case e.Event == "broadcast":
		return "call", textTokens(e.Text)
	case e.Event == "invoke" && r.turns[event].hand != nil && !r.session.Elects():
		if values = valuesOf(t); values != nil {
			return "call", values
		}
	case e.Event == "deliver" && r.lineage() != "generalized":
		return "decision", textTokens(e.Text)
	case e.Event == "return" && t.Committed && t.Name == "propose" && !r.session.Elects():
		return "decision", textTokens(t.Value)
	case e.Event == "fact" && t.Name == stable:
		return "decision", valuesOf(t)
	}
	return "", nil
}

func (plain) told(_ sim.Coming, lines []sim.TraceEvent) (kept []sim.TraceEvent, withCause bool) {
	return lines, true
}

func (plain) clause(e sim.TraceEvent) string {
	if e.Event == "send" {
		return fmt.Sprintf("%v sends %s", e.From, labelled(e.Text, tell.Instance(e.Text)))
	}
	return tell.Sentence(e)
}

func (plain) listed(values []string) string { return strings.Join(values, ", ") }

func (plain) rounds(text string) string { return text }

func (plain) meaning(string) string { return "" }

func (plain) queued(body any) string { return tell.Pretty(fmt.Sprint(body)) }
