package scope

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"paxon/seasons"
)

// Part is one of the parts that every variant has. A part of Variant.Own counts with those that the
// variant changes, or else with the broadcast.
type Part string

// The parts, from the bottom up.
const (
	Registers Part = "registers"
	Consensus Part = "consensus"
	Broadcast Part = "broadcast"
	Omega     Part = "Ω"
	Leader    Part = "leader election"
)

// Retransmission runs only in whole processes. A verdict names it only if the variant has
// changed it.
const Retransmission Part = "retransmission"

// CASPaxos runs in place of all parts above the registers.
const CASPaxos Part = "CASPaxos"

// UpTo lists the parts from the registers up to one. A checker of that part runs them.
func UpTo(last Part) []Part {
	all := []Part{Registers, Consensus, Broadcast, Omega, Leader}
	return all[:slices.Index(all, last)+1]
}

// Uses reports whether the decisions of a variant depend on a part.
func Uses(v seasons.Variant, p Part) bool {
	proposes := !slices.Contains(v.Relaxes, seasons.NoProposes)
	if p == Registers {
		return proposes && !v.Rows && !slices.Contains(v.Relaxes, seasons.NoRounds)
	}
	return proposes || p != Consensus
}

// Unused returns an error if a checker of a part alone would say nothing about the variant.
func Unused(v seasons.Variant, p Part) error {
	if Uses(v, p) {
		return nil
	}
	return fmt.Errorf("%s decides without its %s, so a check of that part says nothing: expected a check of "+
		"the broadcast", v.Name, p)
}

// Alone returns nil if the registers or the consensus of a variant can be checked without the parts above
// them. Otherwise the error gives the reason.
func Alone(v seasons.Variant, p Part) error {
	const instead = "expected a check of the broadcast"
	switch {
	case v.Liars != nil:
		return fmt.Errorf("%s cannot run its %s alone: its rounds are views, and its values are signed "+
			"batches, so it needs all other parts: %s", v.Name, p, instead)
	case v.Rows && Uses(v, p):
		return fmt.Errorf("%s cannot run its %s alone: it has no registers, and needs the shared rows of "+
			"whole processes: %s", v.Name, p, instead)
	}
	return Unused(v, p)
}

// Changed lists the parts that a variant uses, and in which it differs from plain Paxos.
func Changed(v seasons.Variant) []Part {
	plain := seasons.Paxos()
	other := func(f, g any) bool { return reflect.ValueOf(f).Pointer() != reflect.ValueOf(g).Pointer() }
	differs := map[Part]bool{
		Registers: other(v.Registers, plain.Registers) || v.Enough != nil || v.Roles != nil || v.Permission ||
			v.Storage != plain.Storage,
		Consensus: other(v.Consensus, plain.Consensus),
		Broadcast: other(v.Broadcast, plain.Broadcast),
		Omega:     other(v.Omega, plain.Omega),
		Leader:    other(v.Leader, plain.Leader),
	}
	changed := slices.DeleteFunc(UpTo(Leader), func(p Part) bool { return !differs[p] || !Uses(v, p) })
	if len(changed) == 0 && len(v.Own) > 0 {
		changed = []Part{Broadcast}
	}
	if v.Retransmit != nil && other(v.Retransmit, plain.Retransmit) {
		changed = append(changed, Retransmission)
	}
	return changed
}

// Verdict is the scope of a check that has found no violation.
type Verdict struct {
	Variant seasons.Variant
	Ran     []Part
	Checked []string // The properties, by their names or as IDs has them.
	Sent    []string // The types of message, as Names.AddType has them.
}

// Explained says where a reader finds the properties of a verdict.
const Explained = "docs/properties.md explains each property"

// Names is the record that a checker keeps while it runs. It has each name once.
type Names []string

// Add adds the names that are new.
func (n *Names) Add(names ...string) {
	for _, name := range names {
		if !slices.Contains(*n, name) {
			*n = append(*n, name)
		}
	}
}

// AddType adds the name of a value's type, such as "register.Read". It does nothing for nil.
func (n *Names) AddType(of any) {
	if of != nil {
		n.Add(reflect.TypeOf(of).String())
	}
}

// Unsent lists the types of message that the variant has, and that were never sent. Own are those of its own
// parts, and common those of every variant.
func (v Verdict) Unsent() (own, common Names) {
	if slices.Contains(v.Ran, CASPaxos) { // It has other messages than the variant.
		return nil, nil
	}
	shared := len(seasons.Messages())
	for i, m := range v.Variant.Messages() {
		switch name := reflect.TypeOf(m).String(); {
		case slices.Contains(v.Sent, name):
		case i < shared:
			common.Add(name)
		default:
			own.Add(name)
		}
	}
	return own, common
}

// Missed lists the changed parts that have not run.
func (v Verdict) Missed() []Part {
	return slices.DeleteFunc(Changed(v.Variant), func(p Part) bool { return slices.Contains(v.Ran, p) })
}

// String has a line each for what has run, what has not, what was checked, and what was relaxed.
func (v Verdict) String() string {
	ran := slices.DeleteFunc(slices.Clone(v.Ran), func(p Part) bool { return !Uses(v.Variant, p) })
	text := "parts that ran: " + List(ran) + "\n"
	if missed := v.Missed(); len(missed) > 0 {
		text += fmt.Sprintf("NOT COVERED: %s, which %s has changed\n", List(missed), v.Variant.Name)
	}
	own, common := v.Unsent()
	if len(own) > 0 {
		text += fmt.Sprintf("NOT COVERED: %s, which %s has added and never sent\n", List(own), v.Variant.Name)
	}
	if len(common) > 0 {
		text += "never sent: " + List(common) + "\n"
	}
	text += "checked: " + IDs(v.Checked...) + "\n"
	if relaxed := v.Relaxed(); relaxed != "" {
		text += "relaxed: " + relaxed + "\n"
	}
	return text + Explained + "\n"
}

// Relaxed lists what the checkers do not demand of a variant.
func (v Verdict) Relaxed() string {
	all := slices.Compact(slices.Sorted(slices.Values(v.Variant.Relaxes)))
	if v.Variant.Conflict == nil && (v.Variant.Preordered || slices.Contains(v.Checked, "TO6")) {
		all = append(all, "TO6 between clients, because Variant.Conflict is nil")
	}
	return List(all)
}

// List joins words by commas.
func List[S ~string](all []S) string {
	words := make([]string, len(all))
	for i, s := range all {
		words[i] = string(s)
	}
	return strings.Join(words, ", ")
}

// first is the first word of a property's name.
func first(property string) string {
	word, _, _ := strings.Cut(property, " ")
	return strings.TrimSuffix(word, ":")
}

// IDs lists each property once, in alphabetical order. A name that begins with an abbreviation, such as "CA",
// is cut to that.
func IDs(properties ...string) string {
	ids := slices.Clone(properties)
	for i, p := range ids {
		if word := first(p); word == strings.ToUpper(word) {
			ids[i] = word
		}
	}
	slices.Sort(ids)
	return List(slices.Compact(ids))
}

// Merge joins two results of List or IDs. It returns the first one if the other has nothing new.
func Merge(list, more string) string {
	if list == more {
		return list
	}
	all := Names(Split(list))
	known := len(all)
	if all.Add(Split(more)...); len(all) == known {
		return list
	}
	return IDs(all...)
}

// Split is the reverse of IDs, for any number of its results.
func Split(lists ...string) []string {
	return slices.DeleteFunc(strings.Split(List(lists), ", "), func(id string) bool { return id == "" })
}

// Property finds the full name of a property among some, by that name or by its first word.
func Property(name string, known []string) (string, error) {
	for _, full := range known {
		if strings.EqualFold(name, full) || strings.EqualFold(name, first(full)) {
			return full, nil
		}
	}
	return "", fmt.Errorf("unknown property %q: expected one of %q, or its first word", name, known)
}
