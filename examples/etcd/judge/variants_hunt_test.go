//go:build hunt

package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
)

// Each run has a new seed, which its output names.
func TestSoundVariantsPass(t *testing.T) {
	names := []string{"multi", "fast", "mencius"}
	var known *catalog.Catalog
	for _, e := range known.All() {
		if known.Grade(e.Name).Grade == catalog.Production {
			names = append(names, e.Name)
		}
	}
	require.Subset(t, names, []string{"paxos", "fall", "spring", catalog.Default})
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			status, output := judge(t, "--variant", name, "--dir", folder(t), "--patience", "5m")
			require.Zero(t, status, output)
		})
	}
}

// A new leader of this variant overwrites what its predecessor has decided. That needs a fault at the right
// moment, so the test has many.
func TestABrokenVariantFails(t *testing.T) {
	status, output := judge(t, "--variant", "broken/read-ignored", "--dir", folder(t), "--repeat", "5")
	require.Equal(t, 1, status, output)
	t.Log(output)
}
