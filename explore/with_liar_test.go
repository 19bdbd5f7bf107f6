package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/explore/setting"
)

// lying is a search of four processes.
func lying(t *testing.T, variant string, liar int, views ...int) explore.Config {
	t.Helper()
	c, err := setting.Setting{
		Variant:   variant,
		Part:      setting.Consensus,
		Processes: 4,
		Instances: 1,
		Liar:      liar,
		Views:     views,
	}.Config()
	require.NoError(t, err)
	return c
}
