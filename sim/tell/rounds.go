package tell

import (
	"slices"
	"strconv"
	"strings"

	"paxon/process"
	"paxon/register"
)

// Rounds shortens the rounds of a run as far as they stay distinct. The zero value is ready for use.
type Rounds struct {
	seen map[uint64][]register.Round // By number.
}

// See notes the rounds in a text, such as 2.p1.1.
func (r *Rounds) See(text string) {
	if r.seen == nil {
		r.seen = map[uint64][]register.Round{}
	}
	for _, k := range roundsIn(text) {
		if !slices.Contains(r.seen[k.Number], k) {
			r.seen[k.Number] = append(r.seen[k.Number], k)
		}
	}
}

// Short writes each round of a text as 2 if no other round seen has that number, and else as 2.p1.
// A round stays whole if another differs from it only in the incarnation.
func (r *Rounds) Short(text string) string {
	var b strings.Builder
	for {
		before, k, after, found := cutRound(text)
		b.WriteString(before)
		if !found {
			return b.String()
		}
		parts := 1
		for _, other := range r.seen[k.Number] {
			if other.Process != k.Process {
				parts = max(parts, 2)
			} else if other != k {
				parts = 3
			}
		}
		b.WriteString(strings.Join(strings.Split(text[len(before):len(text)-len(after)], ".")[:parts], "."))
		text = after
	}
}

// roundsIn lists the rounds in a text.
func roundsIn(text string) (all []register.Round) {
	for {
		_, k, after, found := cutRound(text)
		if !found {
			return all
		}
		all, text = append(all, k), after
	}
}

// cutRound cuts a text around its first round.
func cutRound(text string) (before string, k register.Round, after string, found bool) {
	for rest := text; ; {
		if _, rest, found = strings.Cut(rest, ".p"); !found {
			return text, k, "", false
		}
		before = strings.TrimRight(text[:len(text)-len(rest)-len(".p")], digits)
		n, _, hasNumber := cutNumber(text[len(before):])
		p, after, hasProcess := cutNumber(rest)
		i, after, hasIncarnation := cutNumber(strings.TrimPrefix(after, "."))
		if hasNumber && hasProcess && hasIncarnation {
			k = register.Round{Number: n, Process: process.ID(p), Incarnation: process.Incarnation(i)}
			return before, k, after, true
		}
	}
}

const digits = "0123456789"

// cutNumber reads the number at the beginning of a text.
func cutNumber(text string) (n uint64, after string, found bool) {
	after = strings.TrimLeft(text, digits)
	n, err := strconv.ParseUint(text[:len(text)-len(after)], 10, 64)
	return n, after, err == nil
}
