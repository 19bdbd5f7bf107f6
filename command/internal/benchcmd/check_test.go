package benchcmd

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/bench/figures"
)

func TestCheckWarnsOfMemory(t *testing.T) {
	o := Options{Check: true}
	var out strings.Builder
	chart := figures.Chart{Scale: figures.Machine, Host: bench.Host{FileSystem: "tmpfs"}}
	require.NoError(t, o.conclude([]figures.Chart{chart}, &out))
	require.Contains(t, out.String(), "the storage is in memory")
}

func TestResumeNeedsItsOwnFile(t *testing.T) {
	o := Options{Given: []string{"resume"}, Bench: bench.Config{Resume: "run"}}
	require.NoError(t, o.planResume())
	o.JSON = "./run"
	require.ErrorContains(t, o.planResume(), "no other flag names")
}
