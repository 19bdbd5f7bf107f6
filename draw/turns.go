package draw

import (
	"fmt"
	"strconv"
	"strings"

	"paxon/internal/traced"
	"paxon/process"
)

// A proposer of CASPaxos has many rounds of one number. Their last part holds its incarnation, and below that
// a counter of process.TurnBits bits, the turn. That part has 13 digits, which would push the state out of a
// label. So a picture writes 2.p1.1t4 for the fourth turn of the first incarnation. The trace keeps the
// digits, because saved schedules name their messages by that text.

// turnSign explains such a round in the legend.
func turnSign() sign {
	return sign{
		text: "after a round: the proposer's turn, which orders its rounds of one number",
		draw: func(c *canvas, y float64) { c.text("legend", "start", 8, y+3, "t4") },
	}
}

// shortTurns shortens the turns in a text. Quoted values stay as they are.
func shortTurns(text string) string {
	var short strings.Builder
	for {
		before, _, _ := strings.Cut(text, `"`)
		short.WriteString(shortTurnsUnquoted(before))
		text = text[len(before):]
		quoted, err := strconv.QuotedPrefix(text)
		if err != nil { // The text has no further value, or ends within one.
			return short.String() + text
		}
		short.WriteString(quoted)
		text = text[len(quoted):]
	}
}

func shortTurnsUnquoted(text string) string {
	var short strings.Builder
	for {
		before, k, after, found := traced.CutRound(text)
		if !found {
			return short.String() + text
		}
		incarnation := k.Incarnation >> process.TurnBits
		turn := k.Incarnation - incarnation<<process.TurnBits
		if incarnation == 0 {
			short.WriteString(strings.TrimSuffix(text, after))
		} else {
			fmt.Fprintf(&short, "%s%d.%v.%dt%d", before, k.Number, k.Process, incarnation, turn)
		}
		text = after
	}
}

// hasTurn says whether the first round in a shortened text has a turn.
func hasTurn(text string) bool {
	_, _, after, found := traced.CutRound(text)
	return found && strings.HasPrefix(after, "t")
}
