//go:build hunt

package tabletest_test

import (
	"testing"

	"paxon/internal/tooling/tabletest"
)

func TestManyRandomRuns(t *testing.T) { randomRuns(t, 20_000) }

func TestLargeScenes(t *testing.T) { searchScenes(t, tabletest.LargeScenes()) }
