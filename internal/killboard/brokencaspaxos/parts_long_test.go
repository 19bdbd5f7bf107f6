//go:build long

package brokencaspaxos_test

import (
	"testing"

	"paxon/internal/killboard/brokencaspaxos"
)

func TestFound(t *testing.T) { partsAreFound(t, brokencaspaxos.Parts()[3:]) }
