//go:build long

package hash_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestSuites(t *testing.T) { seasontest.Conforms(t, "fall+hash", 4) }
