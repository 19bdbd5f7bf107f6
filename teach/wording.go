package teach

import (
	"errors"
	"strings"

	"paxon/sim/tell"
)

// isFast says whether a round belongs to no process: it is a fast one.
func isFast(round string) bool { return strings.HasPrefix(round, "0.p0.") }

// inWords marks an error as one in the terms of the protocol, and puts it into the words of the run. Any
// other error stays as it is: its "copy" may be a verb, and its "round" a word that an order needs.
func (r *Run) inWords(err error) error {
	if err == nil {
		return nil
	}
	return errors.New(r.style.words.Say(err.Error()))
}

// plainly is chart.say for the stage and for sentences. It names the fast rounds. With the textbook's words
// it also spells out the paper's signs, and the results of reads and writes.
func (r *Run) plainly(text string) string {
	for _, pair := range [...][2]string{
		{"round 0.p0.1", "the fast round"},
		{"round 0.p0.2", "the second fast round"},
		{"0.p0.1", "(fast)"},
		{"0.p0.2", "(fast 2)"},
		{"round v", "view v"},
	} {
		text = strings.ReplaceAll(text, pair[0], pair[1])
	}
	text = spelledTerms(configurations(text))
	if r.style.words != tell.Lamport {
		return r.chart().say(text)
	}
	for _, pair := range [...][2]string{
		{"has read ⊥", "finds no accepted value"},
		{"has read ", "adopts "},
		{"has written,", "has a quorum,"},
		{"has written and", "has a quorum and"},
		{"has written.", "has a quorum."},
		{": ⊥", " with no value"},
		{"stores ", "saves "},
		{"has fsynced ", "has saved "},
	} {
		text = strings.ReplaceAll(text, pair[0], pair[1])
	}
	return r.chart().say(spelledRounds(text))
}

// spelledRounds writes X@2.p1.1 as "X of round 2.p1.1".
func spelledRounds(text string) string {
	parts := strings.Split(text, "@")
	for n := 1; n < len(parts); n++ {
		word, _, _ := strings.Cut(parts[n], " ")
		switch {
		case strings.HasPrefix(word, "(fast"):
			parts[n] = " " + parts[n]
		case strings.Contains(word, ".p"):
			parts[n] = " of round " + parts[n]
		default:
			parts[n] = "@" + parts[n]
		}
	}
	return strings.Join(parts, "")
}

// configurations names the configurations that labels have cut short, as in "epoch 1: member…".
func configurations(text string) string {
	before, rest, found := strings.Cut(text, ": member")
	_, after, cut := strings.Cut(rest, "…")
	at := strings.LastIndex(before, "epoch ")
	if !found || !cut || at < 0 {
		return text
	}
	return before[:at] + "the members of " + before[at:] + configurations(after)
}
