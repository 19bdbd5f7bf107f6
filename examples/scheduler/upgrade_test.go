//go:build upgrade

package main

import (
	"testing"

	"paxon/internal/builds"
)

// The newest release runs version 1, and this one version 2.
func TestUpgrade(t *testing.T) {
	s := newSite(t)
	s.earlier = builds.Of(t, "70653836", "./examples/scheduler")
	s.joinAndUpgrade()
}
