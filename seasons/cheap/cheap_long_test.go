//go:build long

package cheap_test

import (
	"testing"

	"paxon/seasons/internal/seasontest"
)

func TestSuites(t *testing.T) { seasontest.Conforms(t, "cheap+fall", 3) }
