package tell

import (
	"cmp"
	"strconv"
	"strings"
)

// The longest value and the longest unknown text in a label, in runes.
const (
	longestValue   = 16
	longestUnknown = 28
)

// Label is the short form of a trace's text, without instance and brackets: "WRITE 2.p1.1: X".
// A later attempt follows its round, as in "READ 2.p1.1 #1". An unknown text is Pretty and shortened.
func Label(text string) string {
	switch name := Name(text); name {
	case "FORWARD", "DECISION", "HEARTBEAT", "PULL", "UPDATE", "RECOVERED", "Checkpoint":
		return name
	}
	if c, ok := parseCall(text); ok {
		return c.label()
	}
	if r, ok := parseRecord(text); ok {
		if r.promised.IsZero() {
			return "empty"
		}
		if r.value == bottom {
			return "promised " + r.promised.String()
		}
		return "promised " + r.promised.String() + ", " + accepted(r.value, r.written.String())
	}
	if label := cmp.Or(messageLabel(text), byzantineLabel(text), familyLabel(text)); label != "" {
		return label
	}
	if strings.HasPrefix(text, `"`) || strings.HasPrefix(text, `["`) || text == "[]" {
		return bare(text, longestUnknown)
	}
	return Shorten(Pretty(text), longestUnknown)
}

// messageLabel is the label of a register's message, and empty for other texts.
func messageLabel(text string) string {
	name, rest, found := strings.Cut(strings.TrimSuffix(text, ")"), "(L")
	_, rest, hasRound := strings.Cut(rest, ",")
	if !found || !hasRound {
		return ""
	}
	round, rest, _ := strings.Cut(rest, ",")
	label := name + " " + strings.Replace(Pretty(round), "+", " #", 1)
	switch name {
	case "READ", "READALL", "ackREADALL", "nackREADALL", "nackREAD", "nackWRITE":
		return strings.Replace(label, "<", " < ", 1)
	case "ackREAD":
		written, v, _ := strings.Cut(rest, ",")
		return label + ": " + accepted(v, Pretty(written))
	case "WRITE":
		return label + ": " + value(rest)
	case "ackWRITE":
		if rest == "permitted" {
			label += " +permission"
		}
		return label
	}
	return ""
}

func (c call) label() string {
	switch {
	case c.higher != "":
		return "abort by " + c.higher
	case !c.committed && c.name == "read":
		return "read " + c.in
	case !c.committed:
		return c.name + " " + c.in + ": " + value(c.value)
	case c.name == "read":
		return "read " + value(c.value)
	case c.name == "write":
		return "written"
	}
	return "decided " + value(c.value)
}

// accepted shows a value with the round in which it was written.
func accepted(v, round string) string {
	if v == bottom {
		return v
	}
	return value(v) + "@" + round
}

func value(text string) string { return bare(text, longestValue) }

// bare shows a value or a batch without quotes and brackets, in a number of runes.
func bare(text string, most int) string {
	text = Pretty(text)
	if text == "[]" {
		return "no-op"
	}
	var b strings.Builder
	for text != "" {
		word := token(text)
		text = text[len(word):]
		if unquoted, err := strconv.Unquote(word); err == nil && unquoted != "" {
			b.WriteString(unquoted)
		} else if word != "[" && word != "]" {
			b.WriteString(word)
		}
	}
	return Shorten(b.String(), most)
}
