package tell

import (
	"cmp"
	"strings"

	"paxon/register"
	"paxon/sim"
)

// bottom is the value of an empty register.
const bottom = "⊥"

// call is the invocation or the return of a read, write or propose.
type call struct {
	name      string
	round     register.Round
	value     string // The argument of an invocation, or the result of a return.
	in        string // The round as written. The paper's figures give only its number.
	committed bool
	higher    string // The round that an abort names; empty for other calls.
}

// parseCall reads a text such as `write(1.p1.1, "X")` or "read(1.p1.1) commit ⊥".
func parseCall(text string) (c call, ok bool) {
	c.name = Name(text)
	if c.name != "read" && c.name != "write" && c.name != "propose" {
		return c, false
	}
	rest := strings.TrimPrefix(text, c.name+"(")
	after := strings.TrimLeft(rest, digits+".p")
	c.in = rest[:len(rest)-len(after)]
	c.round = roundOf(c.in)
	if v, is := strings.CutPrefix(after, ") commit"); is {
		c.committed, c.value = true, strings.TrimSpace(v)
	} else if higher, is := strings.CutPrefix(after, ") abort by "); is {
		c.higher = Pretty(higher)
	} else {
		c.value = strings.TrimLeft(strings.TrimSuffix(after, ")"), ", ")
	}
	return c, c.in != "" && rest != text
}

// record is a stored copy of a register.
type record struct {
	promised, written register.Round // The first is the higher of the copy's two rounds.
	value             string
}

// parseRecord reads a text such as "copy(read=1.p1.1,written=0,⊥)".
func parseRecord(text string) (r record, ok bool) {
	if !strings.HasPrefix(text, "copy(read=") {
		return r, false
	}
	read, rest, _ := strings.Cut(strings.TrimSuffix(text, ")"), ",")
	written, v, ok := strings.Cut(rest, ",")
	r = record{promised: roundOf(read), written: roundOf(written), value: v}
	if r.promised.Less(r.written) {
		r.promised = r.written
	}
	return r, ok
}

// parseAckRead reads the copy in a text such as `ackREAD(L1,2.p1.1,1.p2.1,"X")`.
func parseAckRead(text string) (r record, ok bool) {
	fields := strings.SplitN(strings.TrimSuffix(text, ")"), ",", 4)
	if Name(text) != "ackREAD" || len(fields) < 4 {
		return r, false
	}
	return record{promised: roundOf(fields[1]), written: roundOf(fields[2]), value: fields[3]}, true
}

// roundOf is the first round in a text, and zero if there is none.
func roundOf(text string) register.Round {
	_, k, _, _ := cutRound(text)
	return k
}

// instanceOf is the instance of an event, and 0 if it has none.
func instanceOf(e sim.TraceEvent) register.Instance {
	switch {
	case e.Disk != 0, Name(e.Text) == "copy": // Registers are keyed by instance.
		return cmp.Or(e.Instance, register.Instance(e.Key))
	case e.From != 0 && e.Event != "hand", e.Event == "fact":
		return cmp.Or(e.Instance, Instance(e.Text))
	}
	return e.Instance
}
