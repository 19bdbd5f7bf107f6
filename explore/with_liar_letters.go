package explore

import (
	"fmt"
	"slices"
	"strings"

	"paxon/process"
	"paxon/register/proven"
)

// value is one of those that a search with a liar knows.
type value uint8

const (
	anyValue value = iota // No value: an opening forces none.
	valueA
	valueB
	unsigned // Its client has not signed it.
	values
)

func (v value) String() string { return [values]string{"any value", "a", "b", "c"}[v] }

// kind is a kind of message whose effect outlasts a step.
type kind uint8

const (
	opens kind = iota
	proposes
	verifies
	accepts
	acceptsAgain
	changes
	kinds
	showsChanges = kinds // NEWVIEW, of which only the liar's are letters.
)

// set has small numbers.
type set uint32

func (s *set) has(i int) bool { return *s>>i&1 == 1 }
func (s *set) add(i int)      { *s |= 1 << i }

// letter is a message that may arrive, with all that tells it from others.
type letter struct {
	from process.ID
	kind kind
	view int // The place in Views.
	// about is a value. For a VIEWCHANGE it is 0 or the result of vote.
	about int
	// forged says what is wrong with the signatures. It is empty if they are valid.
	forged string
	body   proven.Message
	shown  []letter // The VIEWCHANGEs of a NEWVIEW.
}

// bodyOf is the message of a letter, whose kind tells its type.
func bodyOf[M proven.Message](m letter) M {
	body, _ := m.body.(M)
	return body
}

// vote numbers a vote, from 4 on.
func vote(view int, v value) int { return (view+1)*int(values) + int(v) }

// letterOf describes a message of a correct process. Other kinds of message have no effect after their step.
func (l *lying) letterOf(from process.ID, m proven.Message) (said letter, matters bool) {
	about := func(k kind, v process.View, about int) (letter, bool) {
		return letter{from: from, kind: k, view: slices.Index(l.Views, v), about: about, body: m}, true
	}
	switch m := m.(type) {
	case proven.Open:
		if len(m.Opening.Forced) == 0 {
			return about(opens, m.Opening.View, int(anyValue))
		}
		return about(opens, m.Opening.View, int(l.valueOf(m.Opening.Forced[0].Digest)))
	case proven.Accept:
		return about(proposes, m.View, int(l.valueIn(m.Value)))
	case proven.Verify:
		return about(verifies, m.View, int(l.valueOf(m.Digest)))
	case proven.Accepted:
		if m.Again {
			return about(acceptsAgain, m.View, int(l.valueOf(m.Digest)))
		}
		return about(accepts, m.View, int(l.valueOf(m.Digest)))
	case proven.ViewChange:
		if len(m.Votes) == 0 {
			return about(changes, m.View, 0)
		}
		last := m.Votes[0]
		return about(changes, m.View, vote(slices.Index(l.Views, last.View), l.valueOf(last.Digest)))
	}
	return letter{}, false
}

// text says what a process is given, and what it does then.
func (l *lying) text(s state, c choice) string {
	at, o, out := l.cause(s, c)
	var does []string
	for _, m := range out.to.letters {
		if !at.said[m.view][m.kind].has(m.about) {
			does = append(does, "sends "+l.letterText(m))
		}
	}
	slices.Sort(does)
	for v := range values {
		if out.decides.has(int(v)) {
			does = append(does, fmt.Sprintf("decides %v", v))
		}
	}
	if out.crash != survives {
		does = append(does, fmt.Sprintf("crashes after %d fsyncs and restarts", out.crash))
	}
	return strings.Join(append([]string{fmt.Sprintf("%v %s", at.process, l.offerText(o))}, does...), "; ")
}

// offerText names each message once for all who send it, and each sender once for all that it sends in a row.
func (l *lying) offerText(o offer) string {
	if o.call != nil {
		return o.key
	}
	var b strings.Builder
	b.WriteString("receives")
	texts := l.texts(o.letters)
	for i, m := range o.letters {
		switch {
		case i > 0 && texts[i] == texts[i-1]:
			fmt.Fprintf(&b, " %v", m.from)
			continue
		case i > 0:
			b.WriteString(",")
		}
		b.WriteString(" " + texts[i])
		if next := i + 1; next == len(texts) || o.letters[next].from != m.from {
			fmt.Fprintf(&b, " from %v", m.from)
		}
	}
	return b.String()
}

func (l *lying) texts(letters []letter) (texts []string) {
	for _, m := range letters {
		texts = append(texts, l.letterText(m))
	}
	return texts
}

func (l *lying) letterText(m letter) string {
	names := []string{"OPEN", "ACCEPT!", "VERIFY", "ACCEPTED", "ACCEPTED-AGAIN", "VIEWCHANGE", "NEWVIEW"}
	return fmt.Sprintf("%s(%v, %s)", names[m.kind], l.Views[m.view], l.content(m))
}

func (l *lying) content(m letter) string {
	text := value(m.about % int(values)).String()
	switch {
	case m.kind == showsChanges:
		var shown []string
		for _, c := range m.shown {
			shown = append(shown, fmt.Sprintf("%v: %s", c.from, l.content(c)))
		}
		text = strings.Join(shown, ", ")
	case m.kind == changes && m.about == 0:
		text = "no vote"
	case m.kind == changes:
		text += fmt.Sprintf(" in %v", l.Views[m.about/int(values)-1])
	}
	if m.forged != "" {
		text += " " + m.forged
	}
	return text
}
