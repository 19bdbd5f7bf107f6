//go:build hunt

package main

import (
	"testing"

	"paxon/internal/builds"
)

// An earlier release runs version 1, and this one version 2.
func TestUpgradeFromTheOthers(t *testing.T) {
	s := newSite(t)
	s.earlier = builds.Of(t, "f52f1456", "./examples/scheduler")
	s.joinAndUpgrade()
}
