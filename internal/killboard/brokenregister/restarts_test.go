package brokenregister_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokenregister"
	"paxon/register/registertest"
)

// inLayer is a part of the gallery, with the assumptions for one layer.
func inLayer(t *testing.T, name, layer string) brokenregister.Part {
	t.Helper()
	parts := brokenregister.Parts()
	i := slices.IndexFunc(parts, func(p brokenregister.Part) bool { return p.Name == name })
	require.NotEqual(t, -1, i, name)
	p := parts[i]
	p.Assumptions.Layers, p.Assumptions.Until = []string{layer}, p.Properties
	return p
}

func onlyFailure(t *testing.T, p brokenregister.Part) *conformance.Failure {
	t.Helper()
	failures := conformance.Failures(registertest.Check(p.Factory, p.Assumptions))
	require.Len(t, failures, 1, p.Name)
	require.Contains(t, p.Properties, failures[0].Property, p.Name)
	return failures[0]
}

func TestEachSceneOfARestartFindsItsMistake(t *testing.T) {
	for _, c := range []struct{ part, layer, scene string }{
		{"diskless-recovery", conformance.Script, "a restart between two answers of one quorum"},
		{"repeated-read", conformance.Persistence, "after repeated requests"},
	} {
		require.Contains(t, onlyFailure(t, inLayer(t, c.part, c.layer)).Replay, c.scene)
	}
}

func TestARepeatedReadNeedsDuplicates(t *testing.T) {
	p := inLayer(t, "repeated-read", conformance.Persistence)
	p.Assumptions.Duplicates = false
	require.NoError(t, registertest.Check(p.Factory, p.Assumptions))
}

func TestWholeAttemptsFailWithASeedToReplay(t *testing.T) {
	failAndReplay(t, conformance.Attempts,
		"one-dirty", "full-queue", "earlier-incarnation", "unchanged-value", "ack-before-force")
}

func TestBranchesFailWithASeedToReplay(t *testing.T) {
	failAndReplay(t, conformance.Branches, "earlier-incarnation", "unchanged-value", "ack-before-force")
}

func failAndReplay(t *testing.T, layer string, parts ...string) {
	t.Helper()
	for _, name := range parts {
		p := inLayer(t, name, layer)
		found := onlyFailure(t, p)
		_, err := fmt.Sscanf(found.Replay, "seed %d", &p.Assumptions.FirstSeed)
		require.NoError(t, err)
		p.Assumptions.Seeds = 1
		require.Equal(t, found.Error(), onlyFailure(t, p).Error())
	}
}

func TestASecondSearchIsNoted(t *testing.T) {
	p := inLayer(t, "any-answer", conformance.Exhaustive)
	notes := ""
	p.Assumptions.Schedules = 1
	p.Assumptions.Noted = func(text string) { notes += text }
	require.Equal(t, conformance.Exhaustive, onlyFailure(t, p).Layer)
	require.Contains(t, notes, "searched again")
}
