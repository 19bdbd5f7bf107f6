package service

import (
	"fmt"
	"strconv"
	"time"
)

// flaw is why a run fails.
type flaw struct {
	calls          []*call // The verdict shows the events that these have led to.
	text, question string
	hints          []string
	detail         string // A learner's own text, which the verdict shows as it is.
	stack          string // Of a panic or a refusal.
	refused        bool   // The host has refused something.
	stuck          bool   // The only one of the calls never ends.
}

// asks sets the question and the hints.
func (f *flaw) asks(question string, hints ...string) *flaw {
	f.question, f.hints = question, hints
	return f
}

const panicQuestion = "Which assumption of your line is false here?"

func panicFlaw(detail string, cause *call) *flaw {
	f := &flaw{calls: []*call{cause}, text: "Your code panics.", detail: "panic: " + detail}
	return f.asks(panicQuestion,
		"A map must be made before its first entry, and a type assertion needs the very type that was sent.")
}

func millis(d time.Duration) string { return fmt.Sprintf("%.1f ms", d.Seconds()*1000) }

func often(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return fmt.Sprint(n, " times")
}

// quoted quotes a value, without the middle of a long one.
func quoted(value string) string {
	const half = 24
	if len(value) > 3*half {
		value = value[:half] + "…" + value[len(value)-half:]
	}
	return strconv.Quote(value)
}
