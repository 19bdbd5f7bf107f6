//go:build hunt

package winter_test

import (
	"testing"
)

func TestRuns(t *testing.T) { runs(t, 100) }
