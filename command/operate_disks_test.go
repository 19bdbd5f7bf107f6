package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/command/internal/operate"
)

func TestEditsOfDisksCheckTheirArguments(t *testing.T) {
	var e client.Edit
	require.NoError(t, operate.DiskReplacement(&e, []string{"2", "/d", "3", "/e"}))
	require.Equal(t, client.Edit{AddDisks: []string{"/d", "/e"}, RemoveDisks: []int{2, 3}}, e)
	require.ErrorContains(t, operate.DiskReplacement(&e, []string{"2"}), "expected pairs")
	require.ErrorContains(t, operate.DiskReplacement(&e, []string{"/d", "2"}),
		"expected the number of a disk")
	require.ErrorContains(t, operate.DiskRemoval(&e, []string{"0"}), "expected the number of a disk")
}
