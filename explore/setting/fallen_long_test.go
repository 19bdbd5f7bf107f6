//go:build long

package setting_test

import (
	"testing"

	"paxon/explore/setting"
	"paxon/internal/harness/sweep"
)

// CI takes every third search.
func TestFallen(t *testing.T) {
	index := -1
	searchFallen(t, func(f setting.Fallen) bool {
		if f.Large || soon(f) {
			return false
		}
		index++
		return sweep.Takes(index, 3)
	})
}
