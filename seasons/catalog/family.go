package catalog

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"paxon/quorum"
	"paxon/seasons"
	"paxon/seasons/byzantine"
	"paxon/seasons/chain"
	"paxon/seasons/cheap"
	"paxon/seasons/fast"
	"paxon/seasons/firstround"
	"paxon/seasons/generalized"
	"paxon/seasons/grant"
	"paxon/seasons/hash"
	"paxon/seasons/lease"
	"paxon/seasons/mencius"
	"paxon/seasons/multi"
	"paxon/seasons/quorums"
	"paxon/seasons/raft"
	"paxon/seasons/roles"
	"paxon/seasons/table"
	"paxon/seasons/thrifty"
	"paxon/seasons/told"
	"paxon/seasons/twovotes"
	"paxon/seasons/vertical"
	"paxon/seasons/votes"
)

// relative is a season of the Paxos family (docs/family.md).
type relative struct {
	name string
	// season makes it from the text behind "=", which may be empty.
	season func(parameters string) (seasons.Season, error)
	// listed are the compositions that Family has for it.
	listed []string
}

func relatives() []relative {
	return []relative{
		{"quorums", quorumsOf, []string{"quorums=n-1:2"}},
		plain(multi.Season(), "multi"),
		plain(twovotes.Season(), "fall+spring+two-votes", "multi+quorums=n-1:2+two-votes"),
		plain(firstround.Season(), "first-round+multi"),
		plain(thrifty.Season(), "fall+thrifty"),
		plain(told.Season(), "told"),
		plain(hash.Season(), "fall+hash"),
		plain(chain.Season(), "chain+fall+spring"),
		plain(votes.Season(), "fall+votes", "multi+quorums=n-1:2+votes"),
		{"fast", fastOf, []string{"fast", "fast=uncoordinated"}},
		{"roles", rolesOf, []string{"roles=" + roles.Separate}},
		{"generalized", generalizedOf, []string{"generalized", "generalized=centered", "generalized=unique"}},
		{"lease", leaseOf, []string{"fall+lease+spring"}},
		plain(cheap.Season(), "cheap", "cheap+fall+spring"),
		plain(vertical.Season(), "vertical"),
		plain(grant.Season(), "grant"),
		plain(table.Season()), // Lists are for suites and searches of registers, which it lacks.
		{"byzantine", byzantine.Parse, []string{"byzantine", "byzantine+fall", "byzantine=leaderless+fall"}},
		plain(mencius.Season(), "mencius", "mencius+votes"),
		plain(raft.Season(), "raft"),
	}
}

func fastOf(parameters string) (seasons.Season, error) {
	recovery, err := fast.ParseRecovery(parameters)
	return fast.Season(recovery), err
}

func rolesOf(parameters string) (seasons.Season, error) {
	return roles.Season(cmp.Or(parameters, roles.Separate))
}

func generalizedOf(parameters string) (seasons.Season, error) {
	c, err := generalized.Parse(parameters)
	return generalized.Season(c), err
}

func leaseOf(parameters string) (seasons.Season, error) {
	d, err := lease.Parse(parameters)
	return lease.Season(d), err
}

func quorumsOf(parameters string) (seasons.Season, error) {
	s, err := quorum.Parse(parameters)
	return quorums.Season(s), err
}

// plain is a relative without parameters. With any, the name is that of another program's season.
func plain(s seasons.Season, listed ...string) relative {
	return relative{s.Name, func(parameters string) (seasons.Season, error) {
		if parameters != "" {
			return s, errors.ErrUnsupported
		}
		return s, nil
	}, listed}
}

// relatives are those whose names no season of your own has taken.
func (c *Catalog) relatives() []relative {
	return slices.DeleteFunc(relatives(), func(r relative) bool { return c.owns(r.name) })
}

// owns reports whether a season of your own has the name that a part of a composition's name begins with.
func (c *Catalog) owns(part string) bool {
	name, _, _ := strings.Cut(part, "=")
	return c != nil && slices.ContainsFunc(c.own, func(s seasons.Season) bool { return s.Name == name })
}

// Family lists compositions of the Paxos family: see Catalog.Family.
func Family() []Entry { return (*Catalog)(nil).Family() }

// Family lists the usual compositions of the Paxos family, at least one for each season but table.
// ByName takes every other combination that the assumptions allow.
func (c *Catalog) Family() []Entry {
	var entries []Entry
	for _, r := range relatives() {
		for _, name := range r.listed {
			if slices.ContainsFunc(strings.Split(name, "+"), c.owns) {
				continue
			}
			chosen, err := c.chosen(name)
			e, ok := c.compose(chosen)
			if err != nil || !ok {
				panic("catalog: " + name + " is listed, and is no composition")
			}
			entries = append(entries, e)
		}
	}
	return entries
}

// All is Variants, and then Family.
func (c *Catalog) All() []Entry { return append(c.Variants(), c.Family()...) }
