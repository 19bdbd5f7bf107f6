package compositions

import (
	"slices"
	"strings"

	"paxon/seasons"
	"paxon/seasons/catalog"
)

// Forms lists each season of the catalog. A season with parameters has a form for each kind of them.
func Forms() []string {
	return strings.Fields(`winter spring summer fall quorums=n-1:2 quorums=grid2x2 quorums=3:3:p1.p2.p3 multi
		two-votes first-round thrifty told hash votes fast fast=uncoordinated generalized generalized=centered
		byzantine byzantine=leaderless
		generalized=unique roles=pal.pal.al.a.c roles=a.a.a.pl.p.l.c lease=20ms vertical cheap grant
		table mencius raft chain`)
}

// All names the two variants without a season, and every set of Forms that the catalog accepts.
// Seasons contradict each other in pairs, so the catalog is asked about pairs alone.
func All() []string {
	forms := slices.Sorted(slices.Values(Forms()))
	agree := map[[2]string]bool{}
	for i, one := range forms {
		for _, other := range forms[i+1:] {
			_, err := catalog.ByName(one + "+" + other)
			agree[[2]string{one, other}] = err == nil
		}
	}
	all := []string{seasons.CrashStop().Name, seasons.Paxos().Name}
	var extend func(prefix string, forms []string) // The forms agree with all seasons of the prefix.
	extend = func(prefix string, forms []string) {
		for i, one := range forms {
			all = append(all, prefix+one)
			extend(prefix+one+"+", slices.DeleteFunc(slices.Clone(forms[i+1:]), func(other string) bool {
				return !agree[[2]string{one, other}]
			}))
		}
	}
	extend("", forms)
	return all
}

// Sizes lists the numbers of processes from least to most that a variant takes. A variant whose roles list
// the processes has that number alone.
func Sizes(v seasons.Variant, least, most int) (sizes []int) {
	for n := v.Roles.Processes(least); n <= v.Roles.Processes(most); n++ {
		if v.Check(n) == nil {
			sizes = append(sizes, n)
		}
	}
	return sizes
}
