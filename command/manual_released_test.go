//go:build upgrade

package command

import (
	"testing"

	"paxon/internal/harness/builds"
)

func TestTheCommandLinesOfTheLastReleaseParse(t *testing.T) {
	checkCommandLines(t, builds.ReleasedTree(t))
}
