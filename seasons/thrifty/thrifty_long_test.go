//go:build long

package thrifty_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestSuites(t *testing.T) { seasontest.Conforms(t, "fall+thrifty", 3) }
