package catalog

import (
	"cmp"
	"slices"
	"strings"
)

// knownName is what the field calls a season: an algorithm, or a technique that is added to one.
type knownName struct{ algorithm, technique string }

func knownNames() map[string]knownName {
	return map[string]knownName{
		"crash-stop": {algorithm: "Paxos without recovery"}, "paxos": {algorithm: "Basic Paxos"},
		"winter": {algorithm: "diskless Paxos"}, "spring": {technique: "majority election"},
		"summer": {algorithm: "Disk Paxos"}, "fall": {technique: "stable leader"},
		"quorums": {algorithm: "Flexible Paxos"}, "multi": {algorithm: "Multi-Paxos"},
		"two-votes": {technique: "followers learn early"}, "first-round": {technique: "no first phase 1"},
		"thrifty": {technique: "thrifty quorums"}, "told": {technique: "acceptors tell decisions"},
		"hash": {technique: "votes on hashes"}, "votes": {technique: "all-to-all votes"},
		"chain": {technique: "values along a chain"},
		"fast":  {algorithm: "Fast Paxos"}, "generalized": {algorithm: "Generalized Paxos"},
		"roles": {technique: "separate roles"}, "lease": {technique: "leader lease"},
		"cheap": {algorithm: "Cheap Paxos"}, "vertical": {algorithm: "Vertical Paxos"},
		"grant": {algorithm: "after Mu"}, "table": {algorithm: "after Derecho"},
		"mencius": {algorithm: "Mencius"}, "raft": {algorithm: "Raft"},
		"byzantine":            {algorithm: "Byzantine Paxos"},
		"byzantine=leaderless": {algorithm: "Fast Byzantine Paxos"},
	}
}

// KnownAs says what the field calls a composition, such as "Disk Paxos, stable leader" for fall+summer.
// The text is for people, and may change. It is empty if the composition has a season of your own.
func (c *Catalog) KnownAs(variant string) string {
	var algorithms, techniques []string
	for part := range strings.SplitSeq(variant, "+") {
		name, _, _ := strings.Cut(part, "=")
		known := cmp.Or(knownNames()[part], knownNames()[name])
		switch {
		case known == (knownName{}) || c.owns(name):
			return ""
		case known.algorithm != "":
			algorithms = append(algorithms, known.algorithm)
		default:
			techniques = append(techniques, known.technique)
		}
	}
	if algorithms == nil {
		algorithms = []string{"Paxos"}
	}
	return strings.Join(slices.Concat(algorithms, techniques), ", ")
}
