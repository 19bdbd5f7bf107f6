//go:build long

package tabletest_test

import (
	"testing"

	"paxon/internal/tooling/tabletest"
)

func TestRandomRuns(t *testing.T) { randomRuns(t, 400) }

func TestSearches(t *testing.T) { searchScenes(t, tabletest.Scenes()[1:]) }
