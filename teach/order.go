package teach

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/process"
	"paxon/sim"
	"paxon/sim/tell"
)

// Order carries out one line of a story, or one click. stories/README.md lists the orders.
func (r *Run) Order(line string) error {
	switch verb, rest, _ := strings.Cut(strings.TrimSpace(line), " "); verb {
	case "until":
		if !r.until(func(event int) bool { return r.shows(event, rest) }) {
			return fmt.Errorf("%q never happens after event %d", rest, r.At())
		}
	case "finish":
		for n := 0; n < mostFinish && r.Next(); n++ {
		}
	case "expect":
		return r.check(rest, 0)
	case "unfold", "fold":
		r.restyle(style{r.style.words, verb == "unfold"})
	default:
		return r.intervene(verb, rest)
	}
	return nil
}

// mostFinish is the number of columns after which the order "finish" stops. Retransmission may never end.
const mostFinish = 200

func (r *Run) intervene(verb, rest string) error {
	if pattern, all := strings.CutPrefix(rest, "all "); all {
		coming, err := r.matching(pattern)
		for _, c := range coming {
			err = errors.Join(err, r.intervene(verb, "#"+strconv.Itoa(c.ID)))
		}
		return err
	}
	i, err := r.parse(verb + " " + rest)
	if err != nil {
		return err
	}
	return r.Do(i)
}

// parse reads an order that is one intervention.
func (r *Run) parse(line string) (i sim.Intervention, err error) {
	verb, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
	for _, v := range aimedVerbs() {
		if v.verb == verb {
			return r.parseAimed(v.act, rest)
		}
	}
	if verb == "cut" || verb == "mend" {
		return r.parseLinks(sim.Act(verb), rest)
	}
	words := split(line)
	for _, f := range r.forms(&i) {
		i = sim.Intervention{Act: f.act, Message: f.call}
		if !f.fits(words) {
			continue
		}
		if r.takesRound(f.call) && !strings.Contains(f.text, "round") {
			i.Round = r.session.NextRound()
		}
		if most := r.setting.Limits.Payload; len(i.Payload) > most {
			return i, fmt.Errorf("a value of %d bytes: expected at most %d", len(i.Payload), most)
		}
		return i, nil
	}
	var expected []string
	for _, f := range r.forms(&i) {
		expected = append(expected, f.text)
	}
	return i, fmt.Errorf("the order %.60q: expected now, lose, double, hold, move, cut, mend, "+
		"until, finish, expect, or one of: %s", line, strings.Join(expected, "; "))
}

func (r *Run) takesRound(call string) bool {
	return slices.ContainsFunc(r.session.Calls(), func(c sim.Call) bool { return c.Name == call && c.Round })
}

// form is the shape of an order. Its words in capitals stand for its fields.
type form struct {
	text   string
	act    sim.Act
	call   string
	fields []any
}

func (r *Run) forms(i *sim.Intervention) []form {
	p := &i.Process
	all := []form{
		{"heal", sim.ActHeal, "", nil},
		{"P crashes", sim.ActCrash, "", []any{p}},
		{"P crashes keeping N", sim.ActCrash, "", []any{p, &i.Kept}},
		{"P recovers", sim.ActStart, "", []any{p}},
		{"P elects P", sim.ActElect, "", []any{p, &i.To}},
		{"P elects freely", sim.ActElect, "", []any{p}},
		{"all elect P", sim.ActElect, "", []any{&i.To}},
		{"all elect freely", sim.ActElect, "", nil},
		{"P tells all VALUE", sim.ActLie, "", []any{p, &i.Payload}},
		{"P tells P VALUE", sim.ActLie, "", []any{p, &i.To, &i.Payload}},
		{"disk N fails", sim.ActVanish, "", []any{&i.Disk}},
		{"disk N returns", sim.ActMend, "", []any{&i.Disk}},
		{"client N broadcasts VALUE at P", sim.ActBroadcast, "", []any{&i.Client, &i.Payload, p}},
		{"client N repeats N at P", sim.ActHand, "", []any{&i.Client, &i.Sequence, p}},
	}
	for _, c := range r.session.Calls() {
		f := form{"P " + c.Name + "s", c.At(0).Act, c.At(0).Message, []any{p}}
		if c.Payload {
			f = f.with(" VALUE", &i.Payload)
		}
		if c.To {
			f = f.with(" to P", &i.To)
		}
		if all = append(all, f); c.Round {
			f = f.with(" in round N", &i.Round)
			all = append(all, f, f.with(" of instance N", &i.Instance))
		}
	}
	return all
}

func (f form) with(text string, field any) form {
	f.text, f.fields = f.text+text, append(slices.Clip(f.fields), field)
	return f
}

// fits says whether an order has the form, and sets the fields.
func (f form) fits(words []string) bool {
	return slices.EqualFunc(strings.Fields(f.text), words, func(expected, word string) bool {
		if expected != strings.ToUpper(expected) {
			return strings.EqualFold(expected, word)
		}
		field := f.fields[0]
		f.fields = f.fields[1:]
		value, isValue := field.(*string)
		if !isValue {
			return read(field, strings.ToLower(word)) == nil
		}
		*value = word
		if unquoted, err := strconv.Unquote(word); err == nil && word[0] == '"' {
			*value = unquoted
		}
		return true
	})
}

// split cuts a line into words. A text in double quotes is one word.
func split(line string) (words []string) {
	for line = strings.TrimSpace(line); line != ""; {
		word, err := strconv.QuotedPrefix(line)
		if err != nil || line[0] != '"' {
			word, _, _ = strings.Cut(line, " ")
		}
		words, line = append(words, word), strings.TrimSpace(line[len(word):])
	}
	return words
}

// parseAimed reads "EVENT", or for a move "EVENT before EVENT" or "EVENT after EVENT".
func (r *Run) parseAimed(act sim.Act, text string) (sim.Intervention, error) {
	pattern, other, after := strings.Cut(text, " after ")
	if !after {
		pattern, other, _ = strings.Cut(text, " before ")
	}
	found, err := r.matching(pattern)
	if err != nil {
		return sim.Intervention{}, err
	}
	i := r.session.Aim(act, found[0])
	if act != sim.ActMove {
		return i, nil
	}
	neighbours, err := r.matching(other)
	if err != nil {
		return i, err
	}
	for _, c := range r.session.Coming() {
		reached := c.ID == neighbours[0].ID
		if c.ID != found[0].ID && c.Source != sim.OfSchedule && (!reached || after) {
			i.Place++
		}
		if reached {
			break
		}
	}
	return i, nil
}

// matching lists the coming events that match a pattern, or that have an ID such as "#7". There is at least
// one.
func (r *Run) matching(pattern string) (found []sim.Coming, err error) {
	var others []string
	for _, c := range r.session.Coming() {
		if c.Source == sim.OfSchedule {
			continue
		}
		if pattern == "#"+strconv.Itoa(c.ID) || matches(pattern, describe(c)) {
			found = append(found, c)
		}
		others = append(others, describe(c))
	}
	if len(found) == 0 {
		return nil, r.inWords(fmt.Errorf("no coming event is %.60q: expected one of: %s", pattern,
			strings.Join(others, "; ")))
	}
	return found, nil
}

// describe names a coming event.
func describe(c sim.Coming) string {
	switch text := c.Text(); {
	case c.Source == sim.OfSchedule:
		return tell.Pretty(text)
	case c.Source == sim.OfLink:
		return fmt.Sprintf("%s from %v to %v", labelled(text, tell.Instance(text)), c.From, c.To)
	case text != "":
		return c.Target.String() + ": " + tell.Label(text)
	case c.Name == sim.Timer && c.Part != "":
		return c.Target.String() + " in its " + c.Part
	}
	return c.Target.String()
}

// parseLinks reads "p1 | p2 p3" for both directions, "p1 > p2" for one, or nothing for all that are cut. An
// empty side stands for all other processes.
func (r *Run) parseLinks(act sim.Act, text string) (sim.Intervention, error) {
	i, w := sim.Intervention{Act: act}, r.session.World()
	var sides [2][]process.ID
	left, right, _ := strings.Cut(strings.Replace(text, ">", "|", 1), "|")
	for n, side := range []string{left, right} {
		for word := range strings.FieldsSeq(strings.ReplaceAll(strings.ToLower(side), ",", " ")) {
			var p process.ID
			if read(&p, word) != nil || !slices.Contains(w.All(), p) {
				return i, fmt.Errorf("%.20q: expected processes up to p%d, as in p1 | p2 p3, or p1 > p2",
					word, len(w.All()))
			}
			sides[n] = append(sides[n], p)
		}
	}
	on := func(n int, p process.ID) bool {
		return slices.Contains(sides[n], p) || len(sides[n]) == 0 && !slices.Contains(sides[1-n], p)
	}
	for _, p := range w.All() {
		for _, q := range w.All() {
			named := on(0, p) && on(1, q) || on(1, p) && on(0, q) && !strings.Contains(text, ">")
			if p != q && named && w.Broken(p, q) == (act == sim.ActMend) {
				i.Links = append(i.Links, sim.Link{From: p, To: q})
			}
		}
	}
	return i, nil
}
