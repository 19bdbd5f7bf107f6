package walk

import (
	"math/rand/v2"
	"slices"
	"strings"

	"paxon/node/disks"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// variants returns the compositions that a walk may draw, under each of their seasons. These are all that the
// catalog lists and trusts with data, and three further mixes.
func variants() map[string][]string {
	var c *catalog.Catalog
	names, bySeason := []string{}, map[string][]string{}
	for _, e := range c.All() {
		names = append(names, e.Name)
	}
	for _, name := range append(names, "fall+first-round", "multi+thrifty", "multi+told") {
		if c.Grade(name).Grade.Below(catalog.Experimental) {
			continue
		}
		for part := range strings.SplitSeq(name, "+") {
			season := c.Grade(part).Name
			bySeason[season] = append(bySeason[season], name)
		}
	}
	return bySeason
}

// vary gives a setting the wanted variant. Without one, half of the settings get a drawn one, unless they are
// stores. Its source of randomness is its own, so the other choices of a seed stay.
func vary(seed uint64, s Setting, bySeason map[string][]string, wanted string) Setting {
	d := &drawer{Rand: rand.New(rand.NewPCG(seed, 2))}
	if s.Variant = wanted; wanted == "" && s.Subject != Store && d.IntN(2) == 0 {
		for s.Variant == "" {
			s.Variant = pick(d, bySeason[pick(d, catalog.SeasonGrades()...).Name]...)
		}
	}
	if s.Variant != "" && s.Subject == Store {
		s.Subject = Machine
	}
	v, err := catalog.ByName(s.Variant)
	if v.Disks && d.IntN(8) == 0 {
		s.Disks = 3
	}
	if err == nil && !(assumptions{v}).founds(s.Founders) {
		if s.Founders++; !(assumptions{v}).founds(s.Founders) {
			s.Founders = 3
		}
	}
	return s
}

// assumptions are what an operator must know of a variant.
type assumptions struct{ seasons.Variant }

// forgets reports whether a restart costs a vote, as with winter.
func (a assumptions) forgets() bool { return a.Storage == seasons.None }

// demotes reports whether auxiliaries stand in for a failed member until it is demoted, as with cheap.
func (a assumptions) demotes() bool { return a.Roles.Assisted() }

// founds reports whether a cluster may begin with so many processes. Auxiliaries are fewer than members.
func (a assumptions) founds(processes int) bool {
	return a.Check(processes) == nil && !a.Roles.Assists(process.ID(processes))
}

// sharedDisks returns those of the cluster, and formats them at the first call.
func (o *operator) sharedDisks(cluster string) []string {
	if o.variant.Disks && o.shared == nil {
		for range max(o.Disks, 1) {
			o.shared = append(o.shared, o.t.TempDir())
		}
		demand(Runs, disks.Format(cluster, o.shared), "the shared disks cannot be formatted")
	}
	return o.shared
}

// quorum reports whether the processes with a quality are enough to serve, under some members.
func (s *site) quorum(members []process.ID, quality func(*host) bool) bool {
	if c := s.now; s.variant.demotes() {
		c.Members = members
		return s.majority(c.Acceptors(), quality)
	}
	return s.variant.Progresses(members, s.those(members, quality))
}

// fresh returns the number of the next newcomer, which keeps a history.
func (s *site) fresh() process.ID {
	id := process.ID(1)
	for s.hosts[id] != nil || s.variant.Roles.Assists(id) {
		id++
	}
	return id
}

// everybody are the members, the learners and the auxiliaries.
func (s *site) everybody() []process.ID { return slices.Concat(s.staying(), s.now.Auxiliaries) }
