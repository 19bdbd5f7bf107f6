package catalog

import (
	"strings"

	"paxon/seasons"
)

// Offered lists the names that ByName takes, for people. If the catalog has seasons of your own, it lists
// single seasons and no combinations, because there can be hundreds.
func (c *Catalog) Offered() string {
	var family []string
	for _, r := range c.relatives() {
		if _, err := r.season(""); err != nil {
			r.name += "=…"
		}
		family = append(family, r.name)
	}
	return c.enumerated() + "; or with seasons of the Paxos family: " + strings.Join(family, ", ")
}

func (c *Catalog) enumerated() string {
	if c == nil || len(c.own) == 0 {
		return strings.Join(c.Names(), ", ")
	}
	single := []string{seasons.CrashStop().Name, seasons.Paxos().Name}
	for _, s := range c.seasons() {
		single = append(single, s.String())
		if s.With != nil {
			single = append(single, s.Name+"=…")
		}
	}
	return strings.Join(single, ", ") + ", or several seasons joined by +"
}

// Expected is the part of the error that says which names exist, and where else to look.
func (e *UnknownError) Expected() string {
	offered := "one of " + e.catalog.Offered()
	if strings.HasPrefix(strings.ToLower(e.Part), "caspaxos") {
		return offered + "; CASPaxos has no log, so it is no variant of the broadcast: paxon kv runs it, " +
			"paxon sim and paxon explore check it with --part caspaxos, " +
			"and paxon teach --variant caspaxos shows it"
	}
	return offered + "; another program, with seasons of its own, may know it"
}
