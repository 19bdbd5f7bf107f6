//go:build long

package setting_test

import (
	"testing"

	"paxon/explore/setting"
)

func TestFallen(t *testing.T) {
	searchFallen(t, func(f setting.Fallen) bool { return !f.Large && !soon(f) })
}
