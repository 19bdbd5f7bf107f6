//go:build upgrade

package command

import (
	"testing"

	"paxon/internal/builds"
)

func TestTheCommandLinesOfTheLastReleaseParse(t *testing.T) {
	checkCommandLines(t, builds.ReleasedTree(t))
}
