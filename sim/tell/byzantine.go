package tell

import (
	"strings"

	"paxon/sim"
)

// Periodic says whether a message is sent at intervals, whatever else happens.
func Periodic(text string) bool { return Name(text) == "HEARTBEAT" || Name(text) == "STATUS" }

// Forged says whether an event sends a message that a liar has made up.
func Forged(e sim.TraceEvent) bool { return e.Event == "send" && e.Reason == "lie" }

// viewed is a text of a Byzantine variant, such as `ACCEPTED(L1,v2,#3fa9=["X"],again)`.
type viewed struct {
	name, view string
	value      string // The batch if the trace knows it, otherwise the digest. It may be empty.
	again      bool
}

// parseViewed reads a text. The view is empty if the text has none.
func parseViewed(text string) viewed {
	v := viewed{name: Name(text)}
	fields := strings.TrimSuffix(strings.TrimPrefix(text, v.name+"("), ")")
	fields, v.again = strings.CutSuffix(fields, ",again")
	fields, digest, hasDigest := strings.Cut(fields, ",#")
	if _, batch, named := strings.Cut(digest, "="); named {
		v.value = value(strings.ReplaceAll(batch, `" "`, `", "`))
	} else if hasDigest {
		v.value = Shorten(Pretty("#"+digest), longestValue)
	}
	fields, _, _ = strings.Cut(fields, `"`)
	for field := range strings.SplitSeq(fields, ",") {
		number, is := strings.CutPrefix(field, "v")
		if is && number != "" && strings.Trim(number, digits) == "" {
			v.view = field
		}
	}
	return v
}

// byzantineLabel is the label of a message, record or fact of a Byzantine variant, and empty for other texts.
func byzantineLabel(text string) string {
	v := parseViewed(text)
	with := func(label string) string { return strings.TrimSuffix(label+": "+v.value, ": ") }
	switch v.name {
	case "STATUS", "STABLE", "RESUME", "VALUE":
		return v.name
	case "FETCH":
		return with(v.name)
	}
	if v.view == "" {
		return ""
	}
	switch v.name {
	case "ACCEPT!", "VERIFY", "ACCEPTED", "vote", "proposal", "decides":
		if v.again {
			v.view += " again"
		}
		return with(v.name + " " + v.view)
	case "VIEWCHANGE", "NEWVIEW", "COUNTERSIGN", "OPEN", "EVIDENCE", "standing", "wish", "opens":
		return v.name + " " + v.view
	case "wishes":
		return "wishes for " + v.view
	case "convicts":
		liar, _, _ := strings.Cut(strings.TrimPrefix(text, "convicts("), ",")
		return "convicts " + Pretty(liar)
	}
	return ""
}

// byzantineFact is fact for the Byzantine variants. The predicate is empty for other texts.
func byzantineFact(text string) (predicate string, redundant bool) {
	switch v := parseViewed(text); {
	case strings.HasPrefix(text, "drops(below L"):
		return "drops its old votes", true
	case v.view == "":
	case v.name == "decides":
		return "decides " + v.value + " in " + v.view, true // The delivery follows.
	case v.name == "opens":
		return "has the opening of " + v.view, true
	case v.name == "wishes", v.name == "convicts":
		return byzantineLabel(text), false
	}
	return "", false
}

// Lie tells the text of an event "liar", without the subject.
func Lie(text string) string {
	if text == "" {
		return "lies from now on"
	}
	return bare(text, 3*longestUnknown)
}
