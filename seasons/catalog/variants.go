package catalog

import (
	"slices"

	"paxon/seasons"
)

// Entry is a composition with its assumptions.
type Entry struct {
	seasons.Variant
	// Assumes lists the assumptions. Each completes the sentence "it assumes …", as in Season.Assumes.
	Assumes []string
}

// Names lists the names of Variants, in the same order.
func Names() []string { return (*Catalog)(nil).Names() }

// Names lists the names of Variants, in the same order.
func (c *Catalog) Names() []string {
	var names []string
	for _, e := range c.Variants() {
		names = append(names, e.Name)
	}
	return names
}

// Variants lists the compositions of the paper's seasons: see Catalog.Variants.
func Variants() []Entry { return (*Catalog)(nil).Variants() }

// mostCombined is the most seasons of your own that Variants combines with each other. Each one may double
// the length of the list.
const mostCombined = 6

// Variants lists the compositions of the paper's seasons and your own: crash-stop, then plain Paxos, then
// those with one season, with two, and so on. Among these, seasons of the paper come first, in its order. If
// there are more than six seasons of your own, each composition has at most one of them. ByName takes the
// other combinations as well.
func (c *Catalog) Variants() []Entry {
	plain, _ := c.compose(nil)
	entries := []Entry{{seasons.CrashStop(), []string{
		"that a majority does not crash, and that a process which crashed never runs again",
	}}, plain}
	all, firstOwn := c.seasons(), len(paper())
	// A set is extended by the seasons from an index on. No extension mends a contradiction.
	type set struct {
		chosen []seasons.Season
		from   int
	}
	for queue := []set{{}}; len(queue) > 0; queue = queue[1:] {
		for i := queue[0].from; i < len(all); i++ {
			chosen := append(slices.Clip(queue[0].chosen), all[i])
			e, ok := c.compose(chosen)
			if !ok {
				continue
			}
			entries = append(entries, e)
			if i < firstOwn || len(all)-firstOwn <= mostCombined {
				queue = append(queue, set{chosen, i + 1})
			}
		}
	}
	return entries
}

// compose makes an entry of seasons, unless they contradict each other or one drops a part.
func (c *Catalog) compose(chosen []seasons.Season) (Entry, bool) {
	register := "a majority of correct processes, and stable storage that survives crashes"
	var assumes []string
	for _, s := range chosen {
		if s.Registers {
			register = s.Assumes
		} else {
			assumes = append(assumes, s.Assumes)
		}
	}
	v, err := c.combine(chosen)
	return Entry{v, append([]string{register}, assumes...)}, err == nil && v.Dropped() == nil
}
