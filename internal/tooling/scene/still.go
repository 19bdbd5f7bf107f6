package scene

// Still is a moment of a run as a slide shows it: with its past, since nothing on a slide moves. A column is
// one message delay.
type Still struct {
	Title string
	Text  string // It may have `code` and *emphasis*.
	Scene Scene
	Grid  *Grid // Nil if the run has none.

	From, Now int // The first column that the text is about, and the present one.
	Flights   []Flight
	Turns     []Turn
	Delays    []Delay

	// Verdict names the gravest property that has fallen, and says why. It is empty if none has.
	// Cause is then the column of the event that has led to the violation, such as a crash.
	Verdict string
	Cause   int

	// Beside has the runs that are compared, each with its name as the title. They replace the run.
	Beside []Still
}

// Flight is a message from its sending to its end.
type Flight struct {
	Message
	Begin, End int    // Columns.
	Fate       string // "lost", "ignored", "flying", or empty.
}

// Turn is an event at a node.
type Turn struct {
	Column int
	Node   string
	Kind   string // "call", "decision", "crash", "start", "time-out", "violation" or "marked".
	Value  string
}

// Delay is a column in which messages arrive.
type Delay struct {
	Column int
	Number int    // It counts from the last request or time-out.
	Text   string // The names of its messages.
}
