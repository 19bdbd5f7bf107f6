//go:build hunt

package main

import (
	"testing"

	"paxon/internal/builds"
)

// An earlier release runs version 1, and this one version 2.
func TestUpgradeFromTheOthers(t *testing.T) {
	commits := []string{
		"f52f1456", "61266683", "bda10feb", "7acdc3aa", "a965d6bc", "8ecee861", "ca14b2e5", "f1a11961",
		"d5ff12a3", "2528be8a", "a1624d54",
	}
	for _, commit := range commits {
		t.Run(commit, func(t *testing.T) {
			s := newSite(t)
			s.earlier = builds.Of(t, commit, "./examples/scheduler")
			s.joinAndUpgrade()
		})
	}
}
