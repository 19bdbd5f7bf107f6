//go:build long

package setting_test

import (
	"testing"

	"paxon/explore/setting"
)

func TestSM3Falls(t *testing.T) {
	for _, f := range setting.ReadsFallen() {
		falls(t, f)
	}
}
