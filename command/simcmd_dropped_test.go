package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/simcmd"
	"paxon/seasons"
	"paxon/seasons/spring"
)

func TestAllOmitsAMixWithAnUndeclaredReplacement(t *testing.T) {
	vote := seasons.Season{Name: "vote", Apply: func(v seasons.Variant) seasons.Variant {
		v.Leader = seasons.Paxos().Leader
		return v
	}}
	for dropped, mix := range map[bool][]seasons.Season{false: {vote}, true: {vote, spring.Season()}} {
		v, err := seasons.Compose(mix...)
		require.NoError(t, err)
		require.Equal(t, dropped, simcmd.DropsAPart(v, 3))
	}
}
