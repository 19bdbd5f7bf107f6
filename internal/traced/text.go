package traced

import (
	"strconv"
	"strings"

	"paxon/register"
)

// Bottom is the value of an empty register.
const Bottom = "⊥"

// Text is a message, record, operation, fact or outcome of a trace. What it does not have is zero.
// The strings are as in the trace.
type Text struct {
	Plain    string // All but the note.
	Name     string // What stands before the parentheses.
	Numbered bool   // The first field is an instance.
	Instance register.Instance

	In      string         // The field after the instance: a round, its number alone, a view or an epoch.
	Round   register.Round // The first one before the value.
	Attempt uint64         // It follows Round, as in 2.p1.1+1.
	Sealed  bool           // The word sealed stands in the place of Round.
	Higher  string         // The round that a nack or an abort names.
	Written string         // The round of the value in a copy or an ackREAD.
	View    string         // Such as v2.
	Again   bool           // The last field is the word again.

	Value  string // What follows the rounds and the digest, what a call returns, or an outcome's payload.
	Digest string // Such as #3fa9.
	Quoted string // The fields from the first quotation mark on.
	Kept   uint64 // The 4 of 4+["a"]: so many earlier commands precede these.
	Inner  string // The second text in a record such as "promised E1,1.p1.1, ACCEPTED(…)".

	Call      string // An invocation and its return have the same.
	Outcome   string // What follows the parentheses of a return.
	Committed bool
	Delivered bool // It is the outcome of a broadcast that has a position.

	Noted       bool   // The message has a process.Look. Value is that of the look.
	Like, Label string // Those of the look.
}

// noteMark separates a text from its note, and noteField the fields of a note. A quoted value has no tab.
const (
	noteMark  = "\tlook\t"
	noteField = "\t"
)

// Note appends a look to a text.
func Note(text, like, label, value string) string {
	field := func(text string) string { return strings.ReplaceAll(text, noteField, " ") + noteField }
	return text + noteMark + field(like) + field(label) + value
}

// Plain is Parse(text).Plain.
func Plain(text string) string {
	plain, _, _ := strings.Cut(text, noteMark)
	return plain
}

// Name is Parse(text).Name.
func Name(text string) string {
	name, _, _ := strings.Cut(text, "(")
	return Plain(name)
}

// Instance is Parse(text).Instance.
func Instance(text string) register.Instance {
	_, rest, _ := strings.Cut(Plain(text), "(L")
	if l, after, found := cutNumber(rest); found && after != "" {
		return register.Instance(l)
	}
	return 0
}

// instanceAfter is the instance whose number follows the first occurrence of a mark, such as "commit=L".
// It is 0 if there is none.
func instanceAfter(text, mark string) register.Instance {
	_, rest, _ := strings.Cut(Plain(text), mark)
	l, _, _ := cutNumber(rest)
	return register.Instance(l)
}

// Parse reads a text.
func Parse(text string) Text {
	plain, note, noted := strings.Cut(text, noteMark)
	t := Text{Plain: plain, Name: Name(plain), Instance: Instance(plain), Call: plain, Noted: noted}
	if end := strings.IndexAny(plain, ",)"); end >= 0 {
		if t.Call = plain[:end]; plain[end] == ')' && !t.IsValue() {
			t.Outcome = strings.TrimSpace(plain[end+1:])
		}
	}
	t.Call = strings.ReplaceAll(t.Call, " ", "")
	if fields, has := strings.CutPrefix(plain[len(t.Name):], "("); has {
		readFields(&t, fields)
		readHead(&t)
	}
	if result, is := strings.CutPrefix(t.Outcome, "commit"); is {
		t.Committed, t.Value = true, strings.TrimSpace(result)
	} else if higher, is := strings.CutPrefix(t.Outcome, "abort by "); is {
		t.Higher = higher
	}
	at := strings.LastIndex(plain, " delivered at ")
	if t.IsValue() && at > strings.LastIndexByte(plain, '"') {
		t.Delivered, t.Value = true, plain[:at]
	}
	if noted {
		t.Like, note, _ = strings.Cut(note, noteField)
		t.Label, t.Value, _ = strings.Cut(note, noteField)
	}
	return t
}

// readFields reads those that have their meaning by their place.
func readFields(t *Text, fields string) {
	fields, t.Again = strings.CutSuffix(strings.TrimSuffix(fields, ")"), ",again")
	if t.Numbered = strings.HasPrefix(fields, "L"); t.Numbered {
		_, fields, _ = strings.Cut(fields, ",")
	}
	if strings.IndexAny(fields, ` "[#`) != 0 { // These begin a value.
		var field string
		field, fields, _ = strings.Cut(fields, ",")
		if end := strings.IndexByte(field, ')'); end >= 0 {
			field, fields = field[:end], ""
		}
		t.In, t.Higher, _ = strings.Cut(field, "<")
		if end := strings.IndexAny(t.In, "+→"); end >= 0 {
			t.In = t.In[:end]
		}
	}
	if written, value, has := strings.Cut(fields, ","); has && (t.Name == "ackREAD" || t.Name == "copy") {
		t.Written, fields = strings.TrimPrefix(written, "written="), value
	}
	if t.Value = strings.TrimLeft(fields, " "); strings.HasPrefix(t.Value, "#") {
		t.Digest, t.Value, _ = strings.Cut(t.Value, "=")
	}
}

// readHead reads the fields that have their meaning by their form. They stand before the first quotation.
func readHead(t *Text) {
	head, _, _ := strings.Cut(t.Plain, `"`)
	t.Quoted = strings.TrimSuffix(t.Plain[len(head):], ")")
	before, k, after, _ := CutRound(head)
	t.Round, t.Sealed = k, strings.Contains(before, ",sealed")
	if attempt, has := strings.CutPrefix(after, "+"); has {
		t.Attempt, _, _ = cutNumber(attempt)
	}
	_, fields, _ := strings.Cut(strings.TrimSuffix(head, ")"), "(")
	for field := range strings.SplitSeq(fields, ",") {
		if n, rest, is := cutNumber(field); is && strings.HasPrefix(rest, "+[") {
			t.Kept = n
		} else if isView(field) {
			t.View = field
		}
	}
	if at := strings.Index(t.Name, ", "); at >= 0 {
		t.Inner = t.Plain[at+len(", "):]
	}
}

// IsValue says whether the text begins with a value or a batch.
func (t Text) IsValue() bool {
	return strings.HasPrefix(t.Plain, `"`) || strings.HasPrefix(t.Plain, `["`) || t.Plain == "[]"
}

// IsCall says whether the text is the invocation or the return of a read, write or propose.
func (t Text) IsCall() bool {
	named := t.Name == "read" || t.Name == "write" || t.Name == "propose"
	return named && t.In != "" && strings.Trim(t.In, digits+".p") == ""
}

// IsCopy says whether the text is a stored copy of a register.
func (t Text) IsCopy() bool { return t.Written != "" && strings.HasPrefix(t.Plain, "copy(read=") }

// Rounds are those of a copy or an ackREAD. The first is the higher of the two.
func (t Text) Rounds() (promised, written register.Round) {
	if written = RoundIn(t.Written); t.Round.Less(written) {
		return written, written
	}
	return t.Round, written
}

// Ballot is Round with its attempt, as in "1.p1.1 #2", or the word sealed.
func (t Text) Ballot() string {
	switch {
	case t.Sealed:
		return "sealed"
	case t.Attempt > 0:
		return t.Round.String() + " #" + strconv.FormatUint(t.Attempt, 10)
	}
	return t.Round.String()
}
