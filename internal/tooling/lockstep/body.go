package lockstep

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"unicode"

	"paxon/process"
)

// body is a message or record of a program, as the simulator carries and shows it.
type body struct {
	raw    json.RawMessage
	known  bool // The receiver has got the same message before. Pictures hide it, unless it matters.
	number int  // Of a message, from 1. The messages of a run count in the order of their sending.
	rig    *Rig
}

// mattering tells, by their numbers, the messages that were news to their receivers or had an effect. An
// effect is a delivery, a write, a failure, or the sending of a message that matters.
func mattering(steps []Step) map[int]bool {
	matters, sent := map[int]bool{}, 0
	for _, s := range steps {
		sent += len(s.Answer.Send)
	}
	for _, s := range slices.Backward(steps) {
		effect := len(s.Answer.Deliver)+len(s.Answer.Store) > 0 || s.Failure != ""
		for range s.Answer.Send {
			effect, sent = effect || matters[sent], sent-1
		}
		matters[s.Message] = matters[s.Message] || effect || !s.Known
	}
	return matters
}

// Text shows a message or record as in Accept(ballot=3, value="x1").
func Text(raw json.RawMessage) string {
	name, fields := fieldsOf(raw)
	return name + "(" + strings.Join(fields, ", ") + ")"
}

func (b body) String() string { return Text(b.raw) }

// MessageName is the name by which a schedule knows the message.
func (b body) MessageName() string {
	name, _ := fieldsOf(b.raw)
	return name
}

// Look has the type, the first field if that is short, and the requests in the order of the body.
func (b body) Look() (look process.Look) {
	name, fields := fieldsOf(b.raw)
	if look.Label = name; len(fields) > 0 && len(fields[0]) <= 14 && !strings.Contains(fields[0], `"`) {
		look.Label += " " + fields[0]
	}
	var values []string
	for text := range bytes.SplitSeq(b.raw, []byte(`"`)) { // No request has a quote.
		if slices.Contains(b.rig.Ledger.requests, string(text)) {
			values = append(values, string(text))
		}
	}
	if look.Value = []byte(strings.Join(values, " ")); b.known && !b.rig.matters[b.number] {
		look.Like = "HEARTBEAT"
	}
	return look
}

// fieldsOf is the field "type" of an object, and its other fields in their order.
func fieldsOf(raw json.RawMessage) (name string, fields []string) {
	decoder := json.NewDecoder(bytes.NewReader(raw))
	for _, err := decoder.Token(); err == nil && decoder.More(); {
		var value json.RawMessage
		var compact bytes.Buffer
		token, _ := decoder.Token() // After an error, Decode has it too.
		key, _ := token.(string)
		if err = decoder.Decode(&value); err != nil || key == "type" && json.Unmarshal(value, &name) == nil {
			continue
		}
		_ = json.Compact(&compact, value) // The decoder has accepted it.
		fields = append(fields, word(key)+"="+compact.String())
	}
	if name == "" {
		return "untyped", fields
	}
	return word(name), fields
}

// word keeps a name from looking like other parts of a trace.
func word(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || r == '-' {
			return r
		}
		return '_'
	}, name)
}
