//go:build hunt

package fall_test

import (
	"testing"
)

func TestRuns(t *testing.T) { runs(t, 300) }
