package setting

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/explore"
	"paxon/internal/killboard/flawed"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// DefaultEdit replaces p3 by p4, or adds p4 to two founders.
const DefaultEdit = "members=124"

// Joins is the edit by which two newcomers ask for their numbers.
const Joins = "joins"

// edited is the model of total order broadcast with the edit of the setting.
func (s Setting) edited(v seasons.Variant, bounds explore.BroadcastBounds) (m explore.Model, err error) {
	b := explore.EditBounds{
		BroadcastBounds: bounds, Founders: cmp.Or(s.Members, s.Processes),
		Window: uint64(cmp.Or(s.Window, 1)),
	}
	switch {
	case len(s.Reads) > 0:
		return m, about("reads", fmt.Errorf("reads %v with an edit: expected one of the two", s.Reads))
	case b.Founders < 1 || b.Founders > s.Processes:
		return m, about("members", fmt.Errorf("members %d: expected 0 to %d", s.Members, s.Processes))
	case outside(0)(s.Window):
		return m, about("window", fmt.Errorf("window %d: expected 0 to %d", s.Window, mostOfAll))
	case v.Disks:
		return m, about("edit", fmt.Errorf("an edit of %s: expected a variant whose members hold the copies",
			v.Name))
	case v.Roles.Assisted():
		return m, about("edit", fmt.Errorf("an edit of %s: expected a variant without auxiliaries; "+
			"its search without an edit has their demotions", v.Name))
	}
	if s.Edit == Joins && (b.Founders < 2 || s.Processes != b.Founders+2 || len(b.Elections) < 2) {
		return m, about("edit", fmt.Errorf("joins of %d processes to %d members: expected two newcomers, "+
			"at least two members, and elections for p1 and p2", s.Processes-b.Founders, b.Founders))
	}
	for part := range strings.SplitSeq(s.Edit, ",") {
		if s.Edit != Joins && !s.readEdit(part, &b) {
			return m, about("edit", fmt.Errorf("edit %q: expected members= with some of the digits 1 to %d "+
				"in ascending order, window= with 1 to %d, or both, such as members=124,window=1; or joins",
				s.Edit, s.Processes, mostOfAll))
		}
	}
	if err = v.Check(b.Founders); err == nil && b.Members != nil {
		err = v.Fits(tob.Configuration{Members: b.Members})
	}
	if err == nil && v.Fixed != "" {
		err = v.Fits(tob.Configuration{})
	}
	if err != nil {
		return m, about("edit", err)
	}
	search := explore.Edit
	if s.Edit == Joins {
		search = explore.Join
	}
	m = search(v, b)
	if v.Crashes != nil { // Each configuration must allow them.
		m.Crashing = min(v.Crashes(b.Founders), v.Crashes(cmp.Or(len(b.Members), b.Founders)))
	}
	return m, nil
}

func (s Setting) readEdit(part string, b *explore.EditBounds) (ok bool) {
	name, digits, _ := strings.Cut(part, "=")
	if name == "window" {
		n, err := strconv.Atoi(digits)
		b.NewWindow = uint64(n)
		return err == nil && !outside(1)(n)
	}
	b.Members = nil
	for _, digit := range digits {
		p := process.ID(digit - '0')
		if digit < '1' || int(digit-'0') > s.Processes || len(b.Members) > 0 && p <= slices.Max(b.Members) {
			return false
		}
		b.Members = append(b.Members, p)
	}
	return name == "members" && b.Members != nil
}

// editing is a search in which p1 proposes an edit, and p2 may lead as well. It reaches the first instance of
// the new configuration.
func editing(variant, edit string, processes, founders, window int, broadcasts ...int) Setting {
	s := one(Broadcast, variant, 0, 0, 1)
	s.Processes, s.Members, s.Window, s.Edit = processes, founders, window, edit
	s.Instances, s.Broadcasts, s.Elections = window+1, broadcasts, []int{0, 1}[:len(broadcasts)]
	return s
}

// crashing adds a crash and a recovery, after which p1 may lead again.
func (s Setting) crashing() Setting {
	s.Crashes, s.Recoveries, s.Elections = 1, 1, []int{1}
	return s
}

// ofEdits are the searches with a new configuration.
func ofEdits() []Row {
	growing := editing("fall", "window=2", 2, 2, 1, 1, 1)
	growing.Instances = 3
	return []Row{
		{editing("paxos", DefaultEdit, 4, 3, 1, 1), 3010, 6435, 27, false},
		{editing("fall", DefaultEdit, 4, 3, 1, 1), 953, 1909, 21, false},
		{editing("paxos", DefaultEdit, 4, 2, 1, 0, 1), 152305, 758994, 40, false},
		{editing("fall", DefaultEdit, 4, 2, 1, 0, 1), 152468, 753844, 40, false},
		{editing("paxos", "members=23", 3, 2, 1, 0, 1), 19578, 102875, 36, false},
		{editing("fall", "members=23", 3, 2, 1, 0, 1), 7460, 34653, 33, false},
		{editing("paxos", "members=13", 3, 2, 1, 1).crashing(), 7970, 25915, 38, false},
		{editing("fall", "window=1", 2, 2, 2, 0, 1), 963185, 5387906, 50, true},
		{editing("paxos", Joins, 4, 2, 1, 0, 0), 42265, 229529, 37, false},
		{editing("fall", Joins, 4, 2, 1, 0, 0), 26204, 128854, 34, false},
		{growing, 2223852, 12972690, 55, true},
	}
}

func fallenOfEdits() []Fallen {
	fallen := func(name string, choices int, broadcasts ...int) Fallen {
		s := editing(flawed.Prefix+name, DefaultEdit, 4, 3, 2, broadcasts...)
		return Fallen{s, sim.OneSet, choices, false}
	}
	return []Fallen{
		fallen("effect-at-once", 12, 0, 1), fallen("alpha-below-window", 12, 0, 1),
		fallen("members-as-known", 19, 1),
	}
}
