//go:build hunt

package summer_test

import (
	"testing"
)

func TestRuns(t *testing.T) { runs(t, 300) }
