package catalog

import (
	"fmt"
	"slices"
	"strings"
)

// Grade says how far something can be trusted. docs/grades.md has the evidence that each grade needs.
type Grade string

// The grades, from the highest to the lowest.
const (
	Production   Grade = "production"
	Experimental Grade = "experimental"
	ForTeaching  Grade = "for teaching"
)

// Below reports whether g is the lower grade.
func (g Grade) Below(other Grade) bool {
	rising := []Grade{ForTeaching, Experimental, Production}
	return slices.Index(rising, g) < slices.Index(rising, other)
}

// Graded is a season, an engine of the store or a feature, with its grade.
type Graded struct {
	Name  string
	Grade Grade
	// Limit is what keeps it from the next higher grade. It is empty for Production.
	Limit string
}

// String is a sentence for a log, without its full stop.
func (g Graded) String() string {
	if g.Limit == "" {
		return fmt.Sprintf("%s has the grade %q", g.Name, g.Grade)
	}
	return fmt.Sprintf("%s has the grade %q: %s", g.Name, g.Grade, g.Limit)
}

// SharedMemory is the name of the feature that the key memory of a configuration turns on.
const SharedMemory = "shared memory"

const (
	fixedMembers = "its members are fixed, so a lost disk cannot be replaced"
	fewerRuns    = "it has had far fewer test runs than the default"
	oneMachine   = "its members are fixed, and all share the memory of one machine, whose restart ends " +
		"the cluster"

	oneDisk = "while a failed member is out of the quorums, a decision may be on a single disk"
)

// graded gives several names one grade.
func graded(grade Grade, limit string, names ...string) (all []Graded) {
	for _, name := range names {
		all = append(all, Graded{name, grade, limit})
	}
	return all
}

// SeasonGrades lists the seasons of the paper and of the family, and the two variants without a season.
func SeasonGrades() []Graded {
	return slices.Concat(
		graded(Production, "", "paxos", "fall", "spring", "summer"),
		graded(Experimental, fewerRuns,
			"quorums", "multi", "two-votes", "first-round", "thrifty", "told", "hash", "chain"),
		graded(Experimental, "it has not run with clocks that drift on real machines", "lease"),
		graded(Experimental, oneDisk, "cheap"),
		graded(Experimental, "a crash of all processes loses acknowledged messages", "winter"),
		graded(ForTeaching, "a process can never restart", "crash-stop"),
		graded(ForTeaching, fixedMembers,
			"votes", "fast", "generalized", "roles", "vertical", "byzantine", "grant", "mencius", "raft"),
		graded(ForTeaching, oneMachine, "table"),
	)
}

// EngineGrades lists the engines of the store.
func EngineGrades() []Graded {
	return slices.Concat(
		graded(Production, "", "registers", "ordered"),
		graded(ForTeaching, fixedMembers, "generalized"),
	)
}

// FeatureGrades lists what is neither a season nor an engine.
func FeatureGrades() []Graded {
	return slices.Concat(
		graded(Production, "", "broadcast in Go and over HTTP", "state machines and their reads",
			"terms, which run a job at one process", "versions of a state machine",
			"the time that replicas agree on", "the protocol of Redis", "changes of members",
			"processes that join by themselves", "names of processes", "truncation",
			"backup and restore", "rolling upgrades", "TLS, tokens and passwords", "metrics and alerts",
			"the units for systemd", "shared disks on ext4"),
		graded(Experimental, "only one test has run them, on NFS 4.2 of one kernel", "shared disks on NFS"),
		graded(Experimental, "no test has run them", "shared disks on other file systems"),
		graded(Experimental, "neither the model checker nor paxon torture runs them",
			"spares, which replace dead members"),
		graded(Experimental, "no test installs it", "the Debian package"),
		graded(Experimental, "no test runs them under Docker", "the container image", "the Compose files"),
		graded(Experimental, "no test runs them under a kubelet", "the manifests for Kubernetes"),
		graded(Experimental, "the program is built for it, but the tests run on Linux", "macOS"),
		graded(ForTeaching, oneMachine, SharedMemory, "package node/stream"),
		graded(ForTeaching, "they need the season byzantine", "signed requests"),
	)
}

// GradeIn finds a name in one of these lists. Parameters, as in "generalized=unique", do not count. A name
// that the list lacks has no evidence, and so the lowest grade.
func GradeIn(list []Graded, name string) Graded {
	name, _, _ = strings.Cut(name, "=")
	if i := slices.IndexFunc(list, func(g Graded) bool { return g.Name == name }); i >= 0 {
		return list[i]
	}
	return Graded{name, ForTeaching, "the catalog does not know it"}
}

// Lowest returns the first of those with the lowest grade.
func Lowest(first Graded, others ...Graded) Graded {
	for _, g := range others {
		if g.Grade.Below(first.Grade) {
			first = g
		}
	}
	return first
}

// Grade returns the season with the lowest grade in the name of a composition. That grade is the
// composition's. A season of your own is Experimental if it is Editable, and else ForTeaching.
func (c *Catalog) Grade(variant string) Graded {
	var all []Graded
	for part := range strings.SplitSeq(variant, "+") {
		all = append(all, c.gradeOfSeason(part))
	}
	return Lowest(all[0], all[1:]...)
}

func (c *Catalog) gradeOfSeason(part string) Graded {
	name, _, _ := strings.Cut(part, "=")
	for _, s := range c.seasons()[len(paper()):] {
		switch {
		case s.Name == name && s.Editable:
			return Graded{name, Experimental, "the tests of Paxon do not cover a season of your own"}
		case s.Name == name:
			return Graded{name, ForTeaching, fixedMembers}
		}
	}
	return GradeIn(SeasonGrades(), name)
}
