package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestThePackageHasEachPageAndPictureAtItsPath(t *testing.T) {
	forReaders := []string{"CHANGELOG.md", "docs/failover.md", "docs/flows/cheap.svg", "deploy/practice.md"}
	release := tree{"docs/links_test.go": {}, "draw/testdata/run.svg": {}}
	for _, name := range forReaders {
		release[name] = file{}
	}
	files := packaged(release)
	for _, name := range forReaders {
		require.Equal(t, name, files["usr/share/doc/paxon/"+name])
	}
	require.Len(t, files, len(packaged(tree{}))+len(forReaders))
}
