package logtail

import (
	"fmt"
	"strings"
	"time"

	"paxon/internal/hidden"
	"paxon/process"
)

// Prefix begins the text of the event "fact" that a logged line becomes in a trace.
const Prefix = "logs "

// most is how many lines a Tail keeps.
const most = 20

// Line formats the arguments of Log. It drops a final newline, and replaces tabs: in a trace, a tab ends the
// text of an event.
func Line(format string, args ...any) string {
	line := strings.TrimSuffix(fmt.Sprintf(format, args...), "\n")
	return strings.ReplaceAll(line, "\t", " ")
}

// Tail has the last lines of one run.
type Tail struct{ entries []entry }

type entry struct {
	at      time.Duration
	process process.ID
	line    string
}

// Add keeps a line. A full tail drops its oldest one.
func (t *Tail) Add(at time.Duration, p process.ID, line string) {
	if len(t.entries) == most {
		t.entries = t.entries[1:]
	}
	t.entries = append(t.entries, entry{at, p, line})
}

// Appendix is the end of a failure's detail. It is empty if the tail is nil or has no lines.
func (t *Tail) Appendix() string {
	if t == nil || len(t.entries) == 0 {
		return ""
	}
	var text strings.Builder
	text.WriteString("\nthe last lines of Host.Log:")
	for _, e := range t.entries {
		fmt.Fprintf(&text, "\n\t%v %v %s%s", e.at, e.process, Prefix, e.line)
	}
	return text.String()
}

// Link points from a seasons.Host or a conformance.Report to the tail of a run.
type Link = hidden.Field[*Tail]

// Follow points a report to the tail of a host. The host of a search has none.
func Follow(report, host hidden.Holder[*Tail]) {
	tail := hidden.Get(host)
	if tail != nil {
		hidden.Set(report, tail)
	}
}

// Hook is the field of a seasons.Variant that gets each host of that variant. A suite cannot wrap a
// constructor instead, because that would turn off the variant's quorum reads.
type Hook = hidden.Field[func(*Tail)]

// FollowVariant is Follow for each later host of a variant.
func FollowVariant(report hidden.Holder[*Tail], variant hidden.Holder[func(*Tail)]) {
	hidden.Set(variant, func(tail *Tail) { hidden.Set(report, tail) })
}

// Tell gives the tail of a host to the suite that follows its variant, if there are both.
func Tell(variant hidden.Holder[func(*Tail)], host hidden.Holder[*Tail]) {
	follow, tail := hidden.Get(variant), hidden.Get(host)
	if follow != nil && tail != nil {
		follow(tail)
	}
}
