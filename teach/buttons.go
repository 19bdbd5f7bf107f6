package teach

import (
	"slices"
	"strings"

	"paxon/process"
)

// ButtonsFor lists the buttons that a student needs for some orders, because no tap on the stage gives them.
// A button is "links", "events", or an order with a question mark in place of its process. So it leaves a
// choice to the student: "? proposes Y".
func ButtonsFor(orders []string) (buttons []string) {
	for _, order := range orders {
		if b := buttonFor(split(order)); b != "" && !slices.Contains(buttons, b) {
			buttons = append(buttons, b)
		}
	}
	return buttons
}

func buttonFor(words []string) string {
	has := func(some ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return slices.Contains(some, w) })
	}
	if len(words) == 0 {
		return ""
	}
	switch words[0] {
	case "until", "finish", "expect", "fold", "unfold", "lose":
		return ""
	case "cut", "mend":
		return "links"
	case "now":
		if has("all", "from", "to") && !strings.Contains(strings.Join(words, " "), "'s") { // A message.
			return ""
		}
		return "events"
	case "hold", "double", "move":
		return "events"
	}
	isProcess := func(w string) bool { return w[0] == 'p' && read(new(process.ID), w) == nil }
	switch last := len(words) - 1; {
	case words[0] == "disk", last == 1 && has("crashes", "recovers"):
		return ""
	case last == 2 && words[1] == "elects" && words[2] == words[0]:
		return "? elects ?"
	case isProcess(words[0]):
		words[0] = "?"
	case isProcess(words[last]): // A word in between may be a value.
		words[last] = "?"
	}
	return strings.Join(words, " ")
}
