package tell

import (
	"fmt"
	"strings"

	"paxon/internal/logtail"
	"paxon/internal/tooling/caption"
	"paxon/internal/traced"
	"paxon/sim"
)

// Sentence tells an event in one clause without a full stop: "p1 sends READ 1.p1.1 to p2".
// The clause names an instance above 1, as in "p1 decides X in L2".
func Sentence(e sim.TraceEvent) string {
	in := ""
	if l := instanceOf(e); l > 1 {
		in = fmt.Sprintf(" in L%d", l)
	}
	switch e.Event {
	case "send":
		if Forged(e) {
			in += " as a lie"
		}
		return fmt.Sprintf("%v sends %s to %v%s", e.From, Label(e.Text), e.To, in)
	case "receive":
		return fmt.Sprintf("%v receives %s from %v%s%s", e.To, Label(e.Text), e.From, in, because(e))
	case "lost":
		return fmt.Sprintf("%s from %v to %v is lost%s%s", Label(e.Text), e.From, e.To, in, because(e))
	case "link":
		state := "mended"
		if e.Reason == "broken" {
			state = "cut"
		}
		return fmt.Sprintf("the link from %v to %v is %s", e.From, e.To, state)
	case "heal":
		return "all faults end"
	case "violation":
		property, detail, _ := strings.Cut(Pretty(e.Text), ": ")
		return strings.TrimSuffix(property+" is violated: "+detail, ": ")
	case "hand":
		return Pretty(e.Text)
	}
	return e.Process.String() + " " + predicate(e) + in
}

// because gives the reason why a message is lost or has no effect.
func because(e sim.TraceEvent) string {
	switch e.Reason {
	case "", "link":
		return ""
	case "cut":
		return " because the link is cut"
	case "down":
		return " because " + e.To.String() + " is down"
	}
	return " and ignores it (" + e.Reason + ")"
}

// predicate tells an event of one process, without the subject.
func predicate(e sim.TraceEvent) string {
	t := traced.Parse(e.Text)
	switch e.Event {
	case "start":
		if e.Incarnation > 1 {
			return "recovers"
		}
		return "starts"
	case "crash":
		return "crashes"
	case "put":
		return "stores " + caption.Stored(t)
	case "durable":
		return "has fsynced " + caption.Stored(t)
	case "write":
		return fmt.Sprintf("writes %s to disk %d", caption.Stored(t), e.Disk)
	case "written":
		return fmt.Sprintf("has written to disk %d", e.Disk)
	case "leader":
		if e.To == 0 {
			return "has no leader"
		}
		return "elects " + e.To.String()
	case "broadcast":
		return "broadcasts " + Label(e.Text)
	case "outcome":
		return "reports " + caption.Bare(e.Text, 2*caption.LongestUnknown)
	case "deliver":
		return "delivers " + Label(e.Text)
	case "liar":
		return Lie(e.Text)
	case "failover", "hint", "resign", "pause", "resume":
		return Upset(e)
	case "fact":
		told, _ := fact(t)
		return told
	case "invoke", "return":
		if t.IsCall() {
			return called(t)
		}
		return e.Event + "s " + Pretty(e.Text)
	}
	return strings.TrimSpace(Pretty(e.Event + " " + e.Text))
}

// Upset tells an event of failover or of a pause, without the subject. It is empty for other events.
func Upset(e sim.TraceEvent) string {
	switch e.Event {
	case "failover":
		return "fails over by " + Pretty(e.Text)
	case "hint":
		return "gets a hint about " + e.To.String()
	case "resign", "pause", "resume":
		return e.Event + "s"
	}
	return ""
}

// called tells the invocation or the return of a read, write or propose, without the subject.
func called(t traced.Text) string {
	switch {
	case t.Higher != "":
		return fmt.Sprintf("aborts round %v because of round %s", t.In, Pretty(t.Higher))
	case !t.Committed && t.Name == "read":
		return fmt.Sprintf("reads in round %v", t.In)
	case !t.Committed:
		return fmt.Sprintf("%ss %s in round %v", t.Name, caption.Value(t.Value), t.In)
	case t.Name == "propose":
		return "decides " + caption.Value(t.Value)
	}
	return "has " + caption.Of(t).Head
}

// fact tells a fact, without the subject. The simulator has two kinds of its own.
func fact(t traced.Text) (predicate string, redundant bool) {
	if step, is := strings.CutPrefix(t.Plain, sim.Operator); is {
		return step, false
	}
	if strings.HasPrefix(t.Plain, logtail.Prefix) {
		return t.Plain, false
	}
	if t.Name == "learns" && t.In == "" && t.Numbered && t.Value != "" { // It is a sim.Learns.
		return "learns " + caption.Value(t.Value), false
	}
	return caption.Says(t)
}
