//go:build long

package broken_test

import (
	"testing"

	"paxon/caspaxos/caspaxostest/broken"
)

func TestFound(t *testing.T) { partsAreFound(t, broken.Parts()[3:]) }
