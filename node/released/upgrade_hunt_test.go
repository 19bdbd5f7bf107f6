//go:build hunt

package released_test

import "testing"

func TestUpgradeFromTheOthers(t *testing.T) { upgradeFrom(t, commits[:len(commits)-1]...) }
