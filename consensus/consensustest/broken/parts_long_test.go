//go:build long

package broken_test

import (
	"slices"
	"testing"

	"paxon/consensus/consensustest/broken"
)

func TestEveryPartFails(t *testing.T) { partsFail(t, slices.Delete(broken.Parts(), 1, 10)) }
