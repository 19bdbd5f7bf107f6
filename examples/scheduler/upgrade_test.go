//go:build upgrade

package main

import (
	"testing"

	"paxon/internal/harness/builds"
)

// The last release runs version 1, and this one version 2.
func TestUpgrade(t *testing.T) {
	s := newSite(t)
	s.earlier = builds.Released(t, "./examples/scheduler")
	s.joinAndUpgrade()
}
