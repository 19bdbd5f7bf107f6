package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestThePackageHasEveryPageOfTheManual(t *testing.T) {
	files := packaged(tree{"docs/failover.md": {}, "docs/links_test.go": {}, "README.md": {}})
	require.Equal(t, "docs/failover.md", files["usr/share/doc/paxon/failover.md"])
	require.Len(t, files, len(packaged(tree{}))+1)
}
