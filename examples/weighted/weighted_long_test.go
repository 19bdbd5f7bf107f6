//go:build long

package weighted

import (
	"testing"
)

func TestRuns(t *testing.T) { runs(t, 20) }
