//go:build hunt

package sim_test

import (
	"testing"
)

func TestSameSeedSameTrace(t *testing.T) { sameTraces(t, 20) }

func TestRuns(t *testing.T) { runs(t, 100) }
