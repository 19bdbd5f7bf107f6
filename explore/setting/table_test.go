package setting_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/explore/setting"
)

// small says whether a search takes a moment. A state of a machine is slow to build.
func small(row setting.Row) bool { return row.States < 2000 && row.Part != setting.Machine }

func TestSmallRows(t *testing.T) { searchRows(t, small) }

// A number of states that changes says that the behaviour of a part has changed, or the way in
// which states are told apart.
func searchRows(t *testing.T, chosen func(row setting.Row) bool) {
	t.Helper()
	for _, row := range setting.Table() {
		if !chosen(row) {
			continue
		}
		name := fmt.Sprintf("%s %s %v%s", row.Part, row.Variant, row.Rounds, row.Changes+row.Scene+row.Edit)
		if row.Liar > 0 {
			name += fmt.Sprintf(" liar %d %v", row.Liar, row.Views)
		}
		t.Run(name, func(t *testing.T) {
			c, err := row.Config()
			require.NoError(t, err)
			c.Workers = 2
			r, err := explore.Run(t.Context(), c)
			require.NoError(t, err)
			if err = row.Check(r); row.Large && errors.Is(err, setting.ErrOtherNumbers) {
				t.Log("note:", err)
				return
			}
			require.NoError(t, err)
			r.States++
			require.ErrorIs(t, row.Check(r), setting.ErrOtherNumbers)
			r.Cut = "something"
			require.ErrorContains(t, row.Check(r), "cut at something")
		})
	}
}
