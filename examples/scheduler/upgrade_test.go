//go:build upgrade

package main

import (
	"testing"

	"paxon/internal/builds"
)

// A released build runs version 1, and this one version 2.
func TestUpgrade(t *testing.T) {
	s := newSite(t)
	s.earlier = builds.Of(t, "f52f1456", "./examples/scheduler")
	s.joinAndUpgrade()
}
