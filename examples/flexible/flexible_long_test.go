//go:build long

package flexible

import (
	"testing"
)

func TestRuns(t *testing.T) { runs(t, 20) }
