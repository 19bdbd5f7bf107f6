package omega

import (
	"fmt"
	"slices"
	"strings"

	"paxon/process"
)

// Extra is what a Teller adds to a heartbeat. Only the Teller of the same name knows what the bytes mean.
type Extra struct {
	Of    string // The name of the Teller.
	Bytes []byte
}

// MaxExtra is the greatest length of Extra.Bytes.
const MaxExtra = 1 << 10

// Teller is a part that exchanges data with the same part at the other processes, by heartbeats. Its
// methods are called on the event loop.
type Teller interface {
	// Tell returns what the next heartbeat carries, nil for nothing. It has at most MaxExtra bytes,
	// which must never change again.
	Tell() []byte
	// Hear takes what the heartbeat of another process carried, nil for nothing.
	Hear(from process.ID, told []byte)
}

// teller is a Teller with its name.
type teller struct {
	name string
	part Teller
}

// WithTeller returns hooks by which a detector also calls a Teller. Each Teller needs a name of its
// own, such as that of its season.
func (h Hooks) WithTeller(name string, part Teller) Hooks {
	if slices.ContainsFunc(h.tellers, func(t teller) bool { return t.name == name }) {
		panic(fmt.Sprintf("omega: two parts tell something with heartbeats as %q: expected a name for each",
			name))
	}
	h.tellers = append(slices.Clip(h.tellers), teller{name, part})
	return h
}

// Tell is what all tellers add to the next heartbeat, nil for nothing. It is for detectors, as Hear is.
func (h Hooks) Tell() []Extra {
	var all []Extra
	for _, t := range h.tellers {
		told := t.part.Tell()
		if len(told) > MaxExtra {
			panic(fmt.Sprintf("omega: %q tells %d bytes with a heartbeat: expected at most %d; more go in "+
				"messages of the part's own (seasons.OwnPart)", t.name, len(told), MaxExtra))
		}
		if told != nil {
			all = append(all, Extra{t.name, told})
		}
	}
	return all
}

// Hear hands the heartbeat to Beat, and its extras to the tellers. A teller without any gets nil.
func (h Hooks) Hear(from process.ID, beat Heartbeat) {
	if h.Beat != nil {
		h.Beat(from, beat)
	}
	for _, t := range h.tellers {
		t.part.Hear(from, beat.Extra(t.name))
	}
}

// Extra is what the sender's Teller of a name has added to the heartbeat, nil for nothing.
func (h Heartbeat) Extra(of string) []byte {
	for _, e := range h.Extras {
		if e.Of == of {
			return e.Bytes
		}
	}
	return nil
}

// told shows the extras of a heartbeat in traces.
func told(extras []Extra) string {
	var text strings.Builder
	for _, e := range extras {
		fmt.Fprintf(&text, ",%s=%q", e.Of, e.Bytes)
	}
	return text.String()
}
