package tell

import (
	"paxon/internal/tooling/caption"
	"paxon/internal/traced"
	"paxon/register"
)

// Shorten cuts a text to a number of runes, at least one. An ellipsis marks the cut.
func Shorten(text string, most int) string { return caption.Shorten(text, most) }

// Pretty shows a trace's text to people. A batch becomes its messages, and a long value its beginning.
// A hash becomes that word, and other binary values their length.
func Pretty(text string) string { return caption.Pretty(text) }

// Label is the short form of a trace's text, without instance and brackets: "WRITE 2.p1.1: X".
// A later attempt follows its round, as in "READ 2.p1.1 #1". A season's message has the label of its
// process.Look. An unknown text is Pretty and shortened.
func Label(text string) string { return caption.Of(traced.Parse(text)).String() }

// Like names the message that a season's message is drawn like: one of the paper, or VOTE. See process.Look.
// For any other text it is Name.
func Like(text string) string { return caption.Like(traced.Parse(text)) }

// Periodic says whether a message is sent at intervals, whatever else happens.
func Periodic(text string) bool { return Like(text) == "HEARTBEAT" }

// Instance finds the instance that a message names, such as 3 in "READ(L3,1.p1.1)"; 0 for none.
func Instance(text string) register.Instance { return traced.Instance(text) }

// Name is the part of a text before its parentheses, such as READ.
func Name(text string) string { return traced.Name(text) }

// Lie tells the text of an event "liar", without the subject.
func Lie(text string) string {
	if text == "" {
		return "lies from now on"
	}
	return caption.Bare(text, 3*caption.LongestUnknown)
}
