package strict_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/strict"
	"paxon/register"
)

type slot struct {
	Voters []int
	Value  register.Value
}

type ledger struct {
	Last        slot
	Slots       []slot
	Digests     [][]byte
	Values      []register.Value
	None, Empty []string
}

func sample() ledger {
	return ledger{
		Last:    slot{[]int{1}, register.Value("a")},
		Slots:   []slot{{Voters: []int{2}}},
		Digests: [][]byte{{3}},
		Values:  []register.Value{register.Value("b")},
		Empty:   make([]string, 0, 1),
	}
}

func TestACopySharesOnlyValues(t *testing.T) {
	original := sample()
	copied := strict.Copy(original).(ledger)
	original.Last.Voters[0] = 0
	original.Slots[0].Voters[0] = 0
	original.Digests[0][0] = 0
	original.Values[0] = nil
	require.Equal(t, sample(), copied)
	require.Zero(t, cap(copied.Empty))
	require.Same(t, &original.Last.Value[0], &copied.Last.Value[0])
}

func TestACopyKeepsWhatNoCodecTakes(t *testing.T) {
	for _, original := range []any{nil, struct{ hidden []int }{[]int{1}}, map[int]int{1: 2}} {
		require.Equal(t, original, strict.Copy(original))
	}
}
