package teach

import (
	"slices"

	"paxon/internal/tooling/scene"
	"paxon/internal/traced"
	"paxon/process"
	"paxon/sim"
	"paxon/teach/internal/changes"
)

// kind is all that the page does differently for a kind of protocol. Each run has one, which Library.kindOf
// has chosen. The usual one is plain. Another kind embeds it, and replaces the methods in which it differs.
type kind interface {
	offers
	ruleBook
	casting
	narration
}

// offers says what can be done with the compositions of a kind.
type offers interface {
	// subject finds a composition that is none of Library.Subjects.
	subject(l Library, name string) (sim.Subject, error)
	// setting is Library.Setting.
	setting(variant string) (level sim.Level, processes int)
	// check refuses the settings that mean nothing in this kind.
	check(s sim.Schedule) error
	// hunted says whether the page offers a search in a composition.
	hunted(variant string) bool
	// calls lists the operations that the page offers at present.
	calls(r *Run) []sim.Call
	// test is the source of a Go test that plays a schedule from a file.
	test(s sim.Schedule, comment, file string) string
}

// ruleBook has the rules and the properties of a kind.
type ruleBook interface {
	// rules is the protocol of a run, in the form of package protocols. The text is empty if there is none.
	rules(r *Run) (title, text string)
	// storyRules picks the rules that the run of a story needs.
	storyRules(r *Run, all []scene.Line) []scene.Line
	// amendSigns corrects the signs of the latest events, by which rules are seen to run.
	amendSigns(r *Run, seen map[string]bool)
	// ordered is the properties that have not fallen, in the order in which the page lists them.
	ordered(all []Property) []Property
	// explain adds the reason of a fallen property, and its moments before the violation.
	explain(r *Run, fallen sim.Property, shown *Property)
}

// casting says what the stage, the cards and the record show.
type casting interface {
	// cast completes the node of the card with an index.
	cast(r *Run, a *scene.Actor, cards []Card, n int)
	// completeCard does so for the card of a process.
	completeCard(r *Run, card *Card, p process.ID)
	// parts is the code of a process, whose fields the page lists.
	parts(r *Run, p process.ID) inside
	// byMajority says whether the votes of any majority are known to choose a value in a run.
	byMajority(r *Run) bool
	// rewritable says whether a later round may replace a chosen value, and a value may come twice.
	rewritable() bool
	// fewValues is the part of the values of a vote or message that has room on the stage.
	fewValues(all []string) []string
	// after is the text that follows the values of a message, given the usual one.
	after(r *Run, t traced.Text, usual string) string
	// mark is the kind of the record's mark for a line of the trace, or empty.
	mark(r *Run, event int, e sim.TraceEvent) (kind string, values []string)
}

// narration puts a run into words.
type narration interface {
	// told picks the lines of the trace that a sentence tells, and says whether it tells their cause too.
	told(cause sim.Coming, lines []sim.TraceEvent) (kept []sim.TraceEvent, withCause bool)
	// clause tells one of those lines.
	clause(e sim.TraceEvent) string
	// listed is the values of a vote as one text.
	listed(values []string) string
	// rounds spells out the shortened rounds of a text.
	rounds(text string) string
	// meaning explains a message that has a look of its own. It may be empty.
	meaning(name string) string
	// queued names a message that waits for an acknowledgement.
	queued(body any) string
}

// kindOf chooses the kind of a composition. A program's own subject or season comes before the built-in
// CASPaxos of that name.
func (l Library) kindOf(name string) kind {
	isOwn := func(u sim.Subject) bool { return u.Variant.Name == name }
	if !changes.Is(name) || slices.ContainsFunc(l.Subjects, isOwn) {
		return plain{}
	}
	if _, unknown := l.Catalog.ByName(name); unknown == nil {
		return plain{}
	}
	return casPaxos{}
}
