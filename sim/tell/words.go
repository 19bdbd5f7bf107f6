package tell

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"

	"paxon/internal/tooling/caption"
)

// Words is a vocabulary. The zero value acts as Paper.
type Words string

// The vocabularies.
const (
	Paper   Words = "paper"   // READ, ackREAD, WRITE, ackWRITE, round, copy.
	Lamport Words = "lamport" // Prepare, Promise, Accept, Accepted, ballot, acceptor, slot.
)

// ParseWords reads the name of a vocabulary, in any case. The empty name is Paper.
func ParseWords(name string) (Words, error) {
	w := cmp.Or(Words(strings.ToLower(name)), Paper)
	if w != Paper && w != Lamport {
		return "", fmt.Errorf("words %.20q: expected %s or %s", name, Paper, Lamport)
	}
	return w, nil
}

// Say translates a text from the paper's words. Capitals and plurals stay, and "a" or "an" is adjusted.
// Text in double quotes or backticks stays as it is, and so do "round trip" and "round-based".
func (w Words) Say(text string) string {
	if w != Lamport {
		return text
	}
	said := make([]byte, 0, len(text)+len(text)/4)
	article, space := -1, "" // The index of the preceding article in said, and the space after it.
	for text != "" {
		word := caption.Token(text)
		text = text[len(word):]
		if other := lamport(word, text); other != "" && (word[0] != 'L' || !inFields(said)) {
			if word[0] == 'L' && (len(said) == 0 || bytes.HasSuffix(said, []byte(". "))) {
				other = "S" + other[1:] // It begins a sentence.
			}
			word = other
			if article >= 0 {
				said = said[:article+1]
				if word[0] == 'a' || word[0] == 'A' {
					said = append(said, 'n')
				}
				said = append(said, space...)
			}
		}
		switch word {
		case "a", "an", "A", "An":
			article, space = len(said), ""
		case " ", "\n", "\t", "*": // Emphasis may stand between an article and its noun.
			if article >= 0 {
				space += word
			}
		default:
			article = -1
		}
		said = append(said, word...)
	}
	return string(said)
}

// lamport translates a word, given the text after it. The result is empty if the word stays.
func lamport(word, after string) string {
	one := strings.TrimSuffix(word, "s")
	plural := word[len(one):]
	switch one {
	case "READ":
		return "Prepare" + plural
	case "ackREAD":
		return "Promise" + plural
	case "WRITE":
		return "Accept" + plural
	case "ackWRITE", "VOTE":
		return "Accepted" + plural
	case "READALL":
		return "PrepareAll" + plural
	case "ackREADALL":
		return "PromiseAll" + plural
	case "REQUESTVOTE":
		return "RequestVote" + plural
	case "ackREQUESTVOTE":
		return "Vote" + plural
	case "APPEND":
		return "Append" + plural
	case "ackAPPEND":
		return "Appended" + plural
	case "nackREAD", "nackREADALL", "nackWRITE", "nackREQUESTVOTE", "nackAPPEND":
		return "Nack" + plural
	}
	if len(word) > 1 && strings.TrimRight(word, "0123456789") == "L" {
		return "slot " + word[1:]
	}
	for _, pair := range [...][2]string{
		{"round", "ballot"},
		{"rounds", "ballots"},
		{"copy", "acceptor"},
		{"copies", "acceptors"},
		{"instance", "slot"},
		{"instances", "slots"},
	} {
		switch {
		case !strings.EqualFold(word, pair[0]), pair[0] == "round" && compound(after):
		case word[1] < 'a':
			return strings.ToUpper(pair[1])
		case word[0] < 'a':
			return strings.ToUpper(pair[1][:1]) + pair[1][1:]
		default:
			return pair[1]
		}
	}
	return ""
}

// inFields says whether the next word is a field of a trace's text, such as the L2 of READ(L2,1.p1.1).
func inFields(said []byte) bool {
	before, opens := bytes.CutSuffix(said, []byte("("))
	if len(before) == 0 {
		return false
	}
	last := before[len(before)-1]
	return opens && last != ' ' || last == ',' || last == '='
}

// compound says whether the text after "round" makes it part of another term.
func compound(after string) bool {
	rest := strings.TrimLeft(after, "- \n")
	if rest == "" {
		return false
	}
	next := strings.ToLower(caption.Token(rest))
	return next == "trip" || next == "trips" || next == "based" && after[0] == '-'
}
