//go:build long

package told_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestSuites(t *testing.T) { seasontest.Conforms(t, "told", 3) }
