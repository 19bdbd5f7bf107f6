package caption

import (
	"cmp"
	"fmt"
	"strings"

	"paxon/internal/traced"
	"paxon/process"
	_ "paxon/seasons/catalog" // Each built-in season tells package traced its looks.
)

// Like names the message that a message is drawn like.
func Like(t traced.Text) string {
	if t.Noted {
		return t.Like
	}
	for _, l := range t.Looks() {
		if l.Like != "" {
			return l.Like
		}
	}
	return t.Name
}

// Says tells a fact, without the subject. The facts of unknown seasons are never redundant.
func Says(t traced.Text) (predicate string, redundant bool) {
	for _, l := range t.Looks() {
		if says := fill(l.Says, l, t); says != "" {
			return says, l.Redundant
		}
		redundant = redundant || l.Redundant && l.Says == ""
	}
	return "reports " + Pretty(t.Plain), redundant
}

// Stored names a record as the object of a sentence.
func Stored(t traced.Text) string {
	for _, l := range t.Looks() {
		if stored := fill(l.Stored, l, t); stored != "" {
			return stored
		}
	}
	switch promised, written := t.Rounds(); {
	case !t.IsCopy():
		return Of(t).String()
	case promised.IsZero():
		return "an empty record"
	case t.Value == traced.Bottom:
		return "its promise for round " + promised.String()
	case promised == written:
		return accepted(t)
	default:
		return accepted(t) + " and its promise for round " + promised.String()
	}
}

// Meaning explains the message of a season by its name. It is empty for other names.
func Meaning(name string, liars bool) string {
	for _, l := range traced.Parse(name).Looks() {
		if l.Meaning != "" && (liars || !l.Liars) {
			return l.Meaning
		}
	}
	return ""
}

// ofSeason is the caption that a season gives a text. The head is empty if none does.
func ofSeason(t traced.Text) Caption {
	for _, l := range t.Looks() {
		head, value, _ := strings.Cut(l.Label, ": ")
		if head = fill(head, l, t); head != "" {
			return Caption{Head: head, Value: fill(value, l, t)}
		}
	}
	return Caption{}
}

// fill puts the fields of a text into a pattern of a look. The result is empty if the pattern does not apply.
func fill(pattern string, l process.Wording, t traced.Text) (filled string) {
	if !strings.Contains(t.Plain, l.Has) {
		return ""
	}
	for pattern != "" {
		var before, name string
		before, pattern, _ = strings.Cut(pattern, "{")
		name, pattern, _ = strings.Cut(pattern, "}")
		shown, has := field(name, t)
		if !has {
			return ""
		}
		filled += before + shown
	}
	return filled
}

// field shows a field of a text.
func field(name string, t traced.Text) (shown string, has bool) {
	const longestHistory = 80
	listed := func(values string) string { return strings.ReplaceAll(values, `" "`, `", "`) }
	switch name {
	case "name":
		return Pretty(t.Name), true
	case "instance":
		return fmt.Sprint(uint64(t.Instance)), true
	case "in":
		return Pretty(t.In), t.In != ""
	case "view":
		return t.View, t.View != ""
	case "round":
		return t.Ballot(), t.Sealed || !t.Round.IsZero()
	case "attempt":
		return attempt(t), t.Numbered && t.In != ""
	case "again":
		if t.Again {
			shown = " again"
		}
	case "digest":
		if t.Digest != "" {
			shown = Value(listed(cmp.Or(t.Value, t.Digest)))
		}
	case "commands":
		return Bare(listed(t.Quoted), longestHistory), t.Quoted != ""
	case "entry":
		_, entry, _ := strings.Cut(t.Plain, ":")
		end := strings.LastIndexByte(entry, ']')
		return Value(entry[:max(end, 0)]), end > 0
	case "members":
		members, _, _ := strings.Cut(strings.TrimPrefix(t.Quoted, `"`), `"`)
		return Pretty(members), members != ""
	}
	return shown, true
}
