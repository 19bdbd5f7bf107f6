package caspaxostest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"paxon/caspaxos"
	"paxon/conformance"
	"paxon/history/keys"
	"paxon/internal/tooling/scope"
)

// The names of the properties: those of package caspaxos, and others of the suite.
const (
	Theorem1        = "Theorem 1"
	ExactlyOnce     = "Exactly once"
	Linearizability = "Linearizability"
	Removal         = "Removal"
	Ballots         = "Ballots" // Copies accept one state in one round.
	Progress        = "Progress"
	Collection      = "Collection"     // In the end nothing is left of what was deleted.
	Wholeness       = "Wholeness"      // In the end all acceptors hold the same values.
	Membership      = "Membership"     // A change of membership ends as it was asked for.
	Listing         = "Listing"        // A list has the keys that exist.
	Storage         = "Storage"        // No record is put below those that were dropped.
	NonTriviality   = "Non-triviality" // Proposers refuse nothing.
	DoneOnce        = "Hygiene: done at most once"
	DoneLater       = "Hygiene: never synchronously"
	Deterministic   = "Hygiene: deterministic"
	NoPanic         = "Hygiene: no panic"
)

// searched bounds the steps of a search for an order. A run without a violation takes some hundred.
const searched = 50_000

// history is the operations of one key.
type history struct {
	key  string
	all  []*operation
	line *lineage
}

// check checks the answers to all operations, and adds the names of its checks to ran.
func check(t *tree, all []*operation, ran *scope.Names) []*conformance.Failure {
	by := map[string]*history{}
	for _, o := range all {
		if by[o.key] == nil {
			by[o.key] = &history{key: o.key, line: t.at(o.key)}
		}
		by[o.key].all = append(by[o.key].all, o)
	}
	var found []*conformance.Failure
	for _, key := range slices.Sorted(maps.Keys(by)) {
		found = append(found, by[key].check(ran)...)
	}
	return found
}

func (h *history) check(ran *scope.Names) (found []*conformance.Failure) {
	fail := func(property, format string, args ...any) {
		found = append(found, &conformance.Failure{
			Property: property, Detail: fmt.Sprintf("of %q, ", h.key) + fmt.Sprintf(format, args...),
		})
	}
	ran.Add(ExactlyOnce, Theorem1, Removal, Linearizability)
	seen := h.acknowledged()
	for _, s := range seen {
		if name, twice := twice(s.node); twice {
			fail(ExactlyOnce, "the state %s contains %s more than once", s, name)
		}
	}
	way, whole := h.theorem(seen, fail)
	if whole = whole && !h.line.unsure(); whole {
		h.once(way, fail)
	}
	h.removal(seen, fail)
	if reason, _ := keys.Check(h.operations(way, whole), searched); reason != "" {
		fail(Linearizability, "%s", reason)
	}
	return found
}

// shown is a state that callers were told, and the operations that showed it, in the order of their calls.
type shown struct {
	node *node
	by   []*operation
}

func (s shown) String() string {
	if s.node.value == "" {
		return fmt.Sprintf("tombstone@%d", s.node.version)
	}
	return fmt.Sprintf("%s@%d", s.node.value, s.node.version)
}

// acknowledged are the states that callers were told, in the order of their versions.
func (h *history) acknowledged() []shown {
	by := map[*node][]*operation{}
	for _, o := range h.all {
		if o.node != nil {
			by[o.node] = append(by[o.node], o)
		}
	}
	var all []shown
	for _, o := range h.all {
		if of := by[o.node]; o.node != nil && of[0] == o {
			all = append(all, shown{o.node, of})
		}
	}
	slices.SortStableFunc(all, func(a, b shown) int { return cmp.Compare(a.node.version, b.node.version) })
	return all
}

// twice finds an operation that is in a value more than once.
func twice(n *node) (name string, twice bool) {
	names := strings.SplitAfter(n.value, ";")
	for i, name := range names {
		if name != "" && slices.Contains(names[:i], name) {
			return name, true
		}
	}
	return "", false
}

// theorem checks Theorem 1: each acknowledged state is a descendant of the one before. Way is all operations
// that the last state contains; whole is false if the property does not hold.
func (h *history) theorem(
	seen []shown, fail func(property, format string, args ...any),
) (way []*operation, whole bool) {
	whole = true
	for i := range seen {
		later := seen[i].node
		if i == 0 {
			way, whole = later.fromNothing(), h.one(seen[i])
			continue
		}
		before := seen[i-1]
		part, ok := h.line.segment(later, later.version, before.node)
		way = append(way, part...)
		if ok && before.node.version < later.version && h.one(seen[i]) {
			continue
		}
		whole = false
		if before.node.value == "" && before.ended() < seen[i].begun() {
			fail(Removal, "%v does not descend from the deletion %v, which was acknowledged before its call",
				seen[i], before)
		}
		fail(Theorem1, "%v was acknowledged, and does not descend from %v, or two operations claim it",
			seen[i], before)
	}
	return way, whole
}

// removal checks that no operation shows a state from before a deletion, if its call came after the deletion
// was acknowledged.
func (h *history) removal(seen []shown, fail func(property, format string, args ...any)) {
	for i, deletion := range seen {
		if deletion.node.value != "" {
			continue
		}
		for _, s := range seen[:i] {
			if last := s.by[len(s.by)-1]; last.call > deletion.ended() {
				fail(Removal, "%s showed %v, and was called after the deletion %v was acknowledged",
					last.text(), s, deletion)
			}
		}
	}
}

// one says whether at most one operation was told that it made a state.
func (h *history) one(s shown) bool {
	n := 0
	for _, o := range s.by {
		if changed, _ := o.outcome.Result.(bool); changed {
			n++
		}
	}
	return n <= 1
}

// ended is when the first operation that showed the state was answered, and begun when it was called.
func (s shown) ended() int64 {
	return slices.MinFunc(s.by, func(a, b *operation) int { return cmp.Compare(a.answer, b.answer) }).answer
}

func (s shown) begun() int64 { return s.by[0].call }

// once checks that the last acknowledged state contains each acknowledged operation once, and any other at
// most once.
func (h *history) once(way []*operation, fail func(property, format string, args ...any)) {
	times := map[*operation]int{}
	for _, o := range way {
		times[o]++
	}
	for _, o := range h.all {
		changed, _ := o.outcome.Result.(bool)
		switch n := times[o]; {
		case n > 1:
			fail(ExactlyOnce, "%s was applied %d times", o.text(), n)
		case n == 0 && o.answer > 0 && changed:
			fail(ExactlyOnce, "%s was acknowledged, and no later state contains it", o.text())
		case n == 1 && o.answer > 0 && o.outcome.Status == caspaxos.Done && !changed:
			fail(ExactlyOnce, "%s was applied, and its answer says that it changed nothing", o.text())
		}
	}
}

// operations is the history for the check of linearizability. A whole lineage tells whether an operation
// without an answer took effect. If it did, it is on the way to the last state; otherwise nobody saw an
// effect. Deletions are the exception, because nothing may be left of them.
func (h *history) operations(way []*operation, whole bool) []keys.Operation {
	var all []keys.Operation
	for i, o := range h.all {
		k := keys.Operation{
			Client: i, Kind: o.kind, Name: o.name(), Expect: o.expect, Call: o.call, Return: o.answer,
			Answered: o.answer > 0 && o.outcome.Status == caspaxos.Done, AnyVersion: o.anyVersion,
		}
		if !k.Answered && whole && !o.anyVersion {
			k.Took = slices.Contains(way, o)
			if !k.Took && o.kind != keys.Delete {
				continue
			}
		}
		if k.Answered {
			s := o.outcome.State
			value, _, _ := strings.Cut(string(s.Value), "|")
			k.Exists, k.Version, k.Value = s.Exists, s.Version, value
			k.Fits, _ = o.outcome.Result.(bool)
			if o.kind == keys.Append || o.kind == keys.Set {
				k.Fits = true
			}
		}
		all = append(all, k)
	}
	return all
}
