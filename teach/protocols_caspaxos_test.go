package teach_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/internal/killboard/brokencaspaxos"
	"paxon/teach/internal/protocols"
)

const linesOfCASPaxos = protocols.ChangeLines + protocols.CollectorLines + protocols.MemberLines

// rulesAgainstMistakes has, for each broken CASPaxos, the words of the panel that rule it out.
func rulesAgainstMistakes() map[string]string {
	return map[string]string{
		"cached-over-conflict":     "drop the cache, and begin again with a READ",
		"disjoint-quorums":         "Each quorum for a READ meets each for a WRITE",
		"one-promise":              "a quorum of ackREADs for k",
		"minority-accepts":         "Answer after a quorum of ackWRITEs",
		"retries-blindly":          "If s has the mark of any earlier attempt at f, write s unchanged",
		"reads-without-writing":    "even if f(s) = s",
		"rounds-restart":           "Its turns only grow, even across a crash",
		"no-age-check":             "refuses what was sent at a lower age",
		"no-fast-forward":          "only in rounds above t",
		"collection-by-value":      "removes the tombstone of t",
		"removed-while-promised":   "of t, unless it has seen a higher round",
		"removed-at-a-quorum":      "to all copies, not only to a quorum",
		"collected-in-doubt":       "a change that it has not answered, the tombstone stays",
		"floor-let-in":             "while it has no state, all rounds up to t",
		"added-not-awaited":        "each step after all have fsynced the one before",
		"one-key-rescan":           "Only then change the quorums again",
		"prepare-first":            "bring the last chosen state to a quorum for a WRITE",
		"no-epoch-check":           "Copies refuse messages of other epochs",
		"empty-learner":            "takes the highest state and floor",
		"pulls-once":               "After that, bring the last chosen state",
		"pulls-since-last-page":    "After that, bring the last chosen state",
		"moments-outlive-restarts": "After that, bring the last chosen state",
		"keeps-copies":             "A newcomer begins with no state, even a former member",
		"keeps-while-away":         "One that may have been no proposer gives a sent f up",
	}
}

// mistakesBeyondThePanel has, by their subject, the broken parts on which the panel has no rule.
func mistakesBeyondThePanel() map[string][]string {
	return map[string][]string{
		"progress": {
			"silent-recovery", "never-removes", "never-caught-up", "never-asks", "keeps-tombstones", "mute",
		},
		"the faster read":        {"late-answers", "shows-undurable"},
		"the filling of holes":   {"never-fills", "fills-collected"},
		"several keys":           {"lists-less"},
		"several administrators": {"stale-edit"},
		"the interface in Go":    {"completes-twice", "synchronous", "refuses", "panics", "chance"},
	}
}

// A new mistake in the gallery may show a rule that the panel lacks. A shorter rule may let an old one in.
func TestEachMistakeOfCASPaxosBreaksARule(t *testing.T) {
	var gallery, judged []string
	for _, part := range brokencaspaxos.Parts() {
		gallery = append(gallery, part.Name)
	}
	for mistake, words := range rulesAgainstMistakes() {
		assert.Contains(t, linesOfCASPaxos, words, mistake)
		judged = append(judged, mistake)
	}
	beyond := slices.Concat(slices.Collect(maps.Values(mistakesBeyondThePanel()))...)
	assert.ElementsMatch(t, gallery, slices.Concat(judged, beyond))
}

// The paper calls a tombstone empty, and a read that skips its WRITE for one lets the deleted value return.
// A copy that reports only its accepted round to a new epoch lets an old write replace an answered one.
func TestNoRuleOfCASPaxosHasAnUnsafeReading(t *testing.T) {
	assert.NotContains(t, linesOfCASPaxos, "empty")
	assert.Contains(t, protocols.ChangeLines, "Only if no copy has reported a state")
	assert.Contains(t, protocols.MemberLines, "reports the highest round that it has seen")
}
