package process

// Look says how pictures and sentences show a message or a record. It has one if it has this method:
//
//	Look() process.Look
//
// The simulator writes the look into the trace, so a program without the season draws that trace alike.
// A look changes neither a run nor its costs.
type Look struct {
	// Like names the message whose arrow it gets: READ, ackREAD, nackREAD, WRITE, ackWRITE, nackWRITE, VOTE,
	// DECISION, UPDATE, FORWARD, PULL or HEARTBEAT. Pictures hide the last one unless asked.
	// Without it, the arrow is plain.
	Like string
	// Label is the short name, such as "RECORD s4". Without it, that is the text before the parentheses.
	Label string
	// Value is the value or batch that the message carries, if any. It follows the label.
	Value []byte
}

// Wording says how the texts with some names are shown: messages, records and facts. It needs nothing in the
// trace, so it also serves traces that were saved earlier. seasons.Show takes it. A Look precedes it.
//
// Label, Says and Stored are patterns. A pattern does not apply to a text that lacks one of its fields:
//
//	{name}       what stands before the parentheses
//	{instance}   the 4 of a first field L4
//	{in}         the field after the instance, such as a round or an epoch
//	{view}       a field such as v2
//	{round}      the first round, unless that is 0
//	{attempt}    the round as the messages of a register show it: "2.p1.1 #1 < 3.p2.1"
//	{again}      a last field "again" after a space, or nothing
//	{digest}     the batch behind a digest, else the digest, or nothing
//	{commands}   the quoted values, with commas between them
//	{entry}      the batch after the first colon, in a field such as [t2:["a"]]
//	{members}    the first quoted value
type Wording struct {
	Names string // With spaces between them. A record with a second text inside goes by its first word.
	Has   string // The patterns apply only to a text that contains this. They then precede all others.

	Like  string // As in Look.
	Label string // A value may follow ": ". The text need not have that one.

	// Instance says where a message or a fact names an instance that it is about, if not in its first field.
	// It is the text before the number, such as "commit=L". With "+1" at its end, the next instance is meant.
	// A picture of some instances shows the text if any of its wordings names one of them.
	Instance string

	Says      string // The predicate of a sentence about a fact.
	Redundant bool   // Only a checker needs the fact. Other events show the same step.
	Stored    string // The object of a sentence about a record.

	Meaning string // It explains a message to a student.
	Liars   bool   // Meaning holds only in a composition that tolerates liars. There it precedes all others.
}
