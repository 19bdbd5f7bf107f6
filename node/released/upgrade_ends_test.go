//go:build upgrade

package released_test

import "testing"

func TestUpgrade(t *testing.T) { upgradeFrom(t, commits[0], commits[len(commits)-1]) }
