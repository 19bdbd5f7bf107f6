package walk

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
)

func TestTheLedgerFindsEachBreakOfOneOrder(t *testing.T) {
	from := func(first register.Instance, instances [][]string) view {
		return view{first: first, instances: instances}
	}
	for expected, v := range map[string]view{
		"p2 has [] at 2, and p1 has [b c]":          from(1, [][]string{{"a"}, nil, {"d"}}),
		"p2 has [c b] at 2, and p1 has [b c]":       from(2, [][]string{{"c", "b"}, {"d"}}),
		"p2 has [x] at 1, and the backup has [a]":   from(1, [][]string{{"x"}}),
		"p2 has a at 4/0, which is at 1/0 already":  from(3, [][]string{{"d"}, {"a"}}),
		"p2 lacks d, which was acknowledged at 3/0": from(2, [][]string{{"b", "c"}}),

		"x is at 4/0, and its write has failed without an effect": from(3, [][]string{{"d"}, {"x"}}),

		"": from(3, [][]string{{"d"}, {"e"}}),
	} {
		l := newLedger(listed([]string{"a"}))
		require.NoError(t, l.compare("p1", view{first: 1, instances: [][]string{{"a"}, {"b", "c"}}}))
		l.acknowledge(tob.Position{Instance: 3}, "d")
		l.unsent = []string{"x"}
		if err := l.compare("p2", v); expected == "" {
			require.NoError(t, err)
		} else {
			require.EqualError(t, err, expected)
		}
	}
}
