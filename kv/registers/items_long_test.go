//go:build long

package registers_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/items"
	"paxon/kv"
)

func TestABackupPassesThinLinks(t *testing.T) {
	long := slices.Repeat([]int{32 << 10}, 60)
	for name, scene := range map[string]struct {
		lengths []int
		lacks   bool
	}{
		"long values":                  {lengths: long},
		"short values first":           {lengths: append(slices.Repeat([]int{10}, 600), long...)},
		"the process lacks the values": {lengths: long, lacks: true},
		"one value takes over 10 s":    {lengths: []int{2 << 20}},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, s store) {
				t.Helper()
				if scene.lacks {
					s.Stop(1)
				}
				if s.stock(t, scene.lengths); scene.lacks {
					s.Start(1)
				}
				var lengths []int
				require.NoError(t, items.Each(t.Context(), s.at[1], func(_ string, item kv.Item) error {
					lengths = append(lengths, len(item.Value))
					return nil
				}))
				require.Equal(t, scene.lengths, lengths)
			})
		})
	}
}
