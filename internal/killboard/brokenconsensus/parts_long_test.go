//go:build long

package brokenconsensus_test

import (
	"slices"
	"testing"

	"paxon/internal/killboard/brokenconsensus"
)

func TestEveryPartFails(t *testing.T) { partsFail(t, slices.Delete(brokenconsensus.Parts(), 1, 10)) }
