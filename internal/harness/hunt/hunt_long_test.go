//go:build long && unix

package main

import (
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/laws"
)

// A name without a test would pass each time.
func TestTheLiveGroundsHaveAllTestsOfTheirFolder(t *testing.T) {
	tests, err := laws.Tests(os.DirFS("../../.."))
	require.NoError(t, err)
	var want, got []string
	for _, test := range tests {
		if test.Dir == liveFolder && test.Tag == laws.HuntTag && test.Name != "TestMain" {
			want = append(want, "^"+test.Name+"$")
		}
	}
	all, err := grounds("../../..", 1)
	require.NoError(t, err)
	for _, g := range all {
		if j, _ := g.next(); slices.Contains(j.args, "./"+liveFolder) {
			got = append(got, j.args[slices.Index(j.args, "-run")+1])
		}
	}
	require.NotEmpty(t, want)
	assert.ElementsMatch(t, want, got)
}

func TestTheHuntHasWhatCISamples(t *testing.T) {
	const whole = " -tags long,hunt -count=1 -timeout 0 -run "
	for name, command := range map[string]string{
		"sweeps":   "go test -C ../../../seasons/catalog" + whole + "^TestPairs$",
		"browser":  "go test -C ../../../teach/browser" + whole + "^TestStories$",
		"coverage": "paxon sim --variant mencius --part all --seeds 1000 --coverage",
	} {
		assert.Contains(t, commandsOf(t, name), command)
	}
}

func TestRepeatsTakesThePackagesWithQuickTests(t *testing.T) {
	const repeats = "bash ../../../.ci/tests repeats "
	commands := commandsOf(t, "repeats")
	assert.Contains(t, commands, repeats+"node/disks")
	assert.NotContains(t, commands, repeats+browserFolder, "it needs Chromium")
}

func TestEachSearchIsAJobOnce(t *testing.T) {
	commands := commandsOf(t, "searches")
	const judge = "go test -C ../../../examples/etcd/judge -tags hunt -count=1 -timeout 0 -run "
	assert.Subset(t, commands, []string{judge + "^TestEtcdctl$", judge + "^TestEtcdctlLocksAndElects$"})
}
