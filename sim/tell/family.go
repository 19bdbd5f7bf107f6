package tell

import (
	"fmt"
	"strings"

	"paxon/sim"
)

// Like names the message that a message of the Paxos family is drawn like: one of the paper, or VOTE. For any
// other text it is Name.
func Like(text string) string {
	switch name := Name(text); name {
	case "READALL", "PREPARE", "SEAL", "ANY", "GET", "NEWVIEW", "OPEN":
		return "READ"
	case "ackREADALL", "PROMISE", "ackGET", "VIEWCHANGE", "COUNTERSIGN":
		return "ackREAD"
	case "nackREADALL", "NACK", "nackGET":
		return "nackREAD"
	case "START", "SET", "SYNC", "ACCEPT!":
		return "WRITE"
	case "ackSET", "ackSYNC":
		return "ackWRITE"
	case "nackSET":
		return "nackWRITE"
	case "ACCEPTED":
		return "VOTE"
	case "RESPONSE", "SKIP":
		return "DECISION"
	case "OFFER", "ASK", "CLAIM":
		return "FORWARD"
	case "PULLBASE", "FETCH":
		return "PULL"
	case "BASE", "VALUE":
		return "UPDATE"
	case "STATUS":
		return "HEARTBEAT"
	default:
		return name
	}
}

// Redundant says whether an event is a fact that only a checker needs. Other events show the same step.
func Redundant(e sim.TraceEvent) bool {
	if e.Event != "fact" {
		return false
	}
	_, redundant := fact(e.Text)
	return redundant
}

// fact tells a fact, without the subject. The facts of unknown seasons are never redundant.
func fact(text string) (predicate string, redundant bool) {
	if step, is := strings.CutPrefix(text, sim.Operator); is {
		return step, false
	}
	if predicate, redundant = byzantineFact(text); predicate != "" {
		return predicate, redundant
	}
	if Name(text) == "stable" && carried(text) != "" {
		return "may apply " + carried(text), false
	}
	if _, batch, is := strings.Cut(text, ", "); is && Name(text) == "learns" && ballot(text) == "0" {
		return "learns " + value(strings.TrimSuffix(batch, ")")), false // It is a sim.Learns.
	}
	if predicate, redundant = factOfRound(text); predicate != "" {
		return predicate, redundant
	}
	switch Name(text) {
	case "responds", "offers", "recovers", "asks", "refers", "checkpoints", "releases", "delivers", "resumes",
		"holds", "wakes", "serves", "floor", "knows", "uses":
		redundant = true
	}
	return "reports " + Pretty(text), redundant
}

// factOfRound is fact for those that name a round. The predicate is empty for other texts.
func factOfRound(text string) (predicate string, redundant bool) {
	if ballot(text) == "0" { // A season of your own may use these names too.
		return "", false
	}
	switch Name(text) {
	case "learns":
		if commands := carried(text); commands != "" {
			return "learns " + commands + " in round " + ballot(text), true // The fact "stable" follows.
		}
		return "learns the value of round " + ballot(text), false
	case "votes":
		return "votes in round " + ballot(text), true
	case "begins":
		return "begins round " + ballot(text), true
	case "readall":
		return "starts to read all instances in round " + ballot(text), true
	case "empty":
		return "has read " + bottom + " in round " + ballot(text), true
	case "completes":
		return "completes the epoch of round " + ballot(text), true
	}
	return "", false
}

// familyLabel is the label of a message, record or fact of the Paxos family, and empty for other texts.
func familyLabel(text string) string {
	with := func(label string) string { return strings.TrimSuffix(label+": "+carried(text), ": ") }
	if _, vote, is := strings.Cut(text, ", ACCEPTED("); is && strings.HasPrefix(text, "promised E") {
		return with("round " + ballot(strings.TrimSuffix(text, vote)))
	}
	switch name := Name(text); name {
	case "RESPONSE", "ASK", "SEAL", "PULLBASE", "BASE", "SKIP", "CLAIM":
		return name
	case "ANY":
		if strings.HasSuffix(text, "closed)") {
			return "ANY closed"
		}
		return name
	case "OFFER", "stable":
		return with(name)
	case "VOTE", "PREPARE", "PROMISE", "NACK", "START", "ACCEPTED", "learns":
		if ballot(text) != "0" { // A season of your own may use these names too.
			return with(name + " " + ballot(text))
		}
	case "GET", "ackGET", "nackGET", "SET", "ackSET", "nackSET", "SYNC", "ackSYNC", "master":
		if ballot(text) != "0" {
			_, members, _ := strings.Cut(text, `"`)
			members, _, _ = strings.Cut(members, `"`)
			return strings.TrimSuffix(name+" "+ballot(text)+": "+members, ": ")
		}
	case "promise":
		if ballot(text) != "0" {
			return fmt.Sprintf("promised %s from L%d", ballot(text), Instance(text))
		}
	}
	return ""
}

// ballot is the first round of a text. A step of Generalized Paxos follows it, as in "1.p1.1 #2".
func ballot(text string) string {
	text, _, _ = strings.Cut(text, `"`)
	before, k, after, _ := cutRound(text)
	if strings.Contains(before, ",sealed") {
		return "sealed"
	}
	if step, _, found := cutNumber(strings.TrimPrefix(after, "+")); found {
		return fmt.Sprintf("%v #%d", k, step)
	}
	return k.String()
}

// carried is the value or the commands at the end of a text. It is empty if there are none.
func carried(text string) string {
	const longestHistory = 80
	at := strings.IndexByte(text, '"')
	if at < 0 {
		return ""
	}
	return bare(strings.ReplaceAll(strings.TrimSuffix(text[at:], ")"), `" "`, `", "`), longestHistory)
}
