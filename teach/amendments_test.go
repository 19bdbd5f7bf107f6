package teach_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/seasons/catalog"
	"paxon/teach/internal/protocols"
)

// An amendment finds its line by the first words. So a rule that is reworded may lose one in silence.
func TestEachAmendmentFindsItsLine(t *testing.T) {
	var heading []string
	before := "" // The amendments above the present one.
	for line := range strings.Lines(protocols.Amendments) {
		if words, is := strings.CutPrefix(line, "# "); is {
			heading = strings.Fields(words)
		}
		if !strings.ContainsAny(line, ">+") {
			before += line
			continue
		}
		words := append([]string{"fall"}, heading...) // Leaderless implies Fall.
		text := protocols.ByLineage()[protocols.LineageByName(strings.Join(heading, "+"))].Lines
		text += protocols.ElectionLines
		assert.NotEqual(t, protocols.Amended(text, before, words),
			protocols.Amended(text, before+line, words), line)
		before += line
	}
}

// The protocols word one step in different ways. The rule that makes a season safe must reach each of them.
func TestASeasonBringsItsSafetyRuleToEachProtocol(t *testing.T) {
	for _, c := range []struct{ season, risk, rule string }{
		{"quorums=n-1:2", "quorum", "Each quorum for a read must meet each quorum for a write"},
		{"quorums=n-1:2", "With permission", "Any two quorums for a write must meet"},
		{"two-votes", "decides on that vote and its own", "after its own fsync"},
		{"hash", "hash", "Skip the hashes"},
		{"hash", "hash", "has accepted v itself"},
	} {
		checked := 0
		for lineage, p := range protocols.ByLineage() {
			name := strings.TrimPrefix(lineage+"+"+c.season, "classic+")
			_, refused := catalog.ByName(name)
			text := protocols.Amended(p.Lines, protocols.Amendments, protocols.WordsOfName(name))
			if refused == nil && strings.Contains(text, c.risk) {
				assert.Contains(t, text, c.rule, name)
				checked++
			}
		}
		assert.NotZero(t, checked, c.rule)
	}
}
