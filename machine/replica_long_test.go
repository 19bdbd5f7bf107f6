//go:build long

package machine_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
)

// TestComesBackByImage cuts a replica off, and later empties it: SM4.
func TestComesBackByImage(t *testing.T) {
	for _, variant := range []string{
		"fall+spring", "crash-stop", "fall+winter", "fall+summer", "multi", "fast", "generalized",
	} {
		t.Run(variant, func(t *testing.T) {
			run(t, nodetest.Config{Variant: variant}, nil, func(c *cluster) {
				c.outrunThird()
				c.agree(map[string]int{"a": 2, "b": 5})
				if variant != "fall+summer" { // There p3 may follow by the disks.
					require.EqualValues(c.t, 1, c.status(3).Fetched)
				}
				if variant == "crash-stop" {
					return
				}
				c.truncate(3)
				c.empty(3)
				c.do(c.session(3), "a", 3)
				c.agree(map[string]int{"a": 3, "b": 5})
				require.EqualValues(c.t, 1, c.status(3).Fetched)
			})
		})
	}
}
