package ids_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/ids"
	"paxon/process"
)

type list = []process.ID

func TestListsAreSets(t *testing.T) {
	require.Equal(t, list{1, 2, 3}, ids.Union(list{3, 1}, list{2, 3}))
	require.Equal(t, list{2}, ids.Without(list{1, 2, 3}, list{1}, list{3, 4}))
	require.Equal(t, list{3}, ids.Those(list{1, 3}, ids.In(list{3, 4})))
}

func TestTheEmptySetIsNil(t *testing.T) {
	require.Nil(t, ids.Union(list{}))
	require.Nil(t, ids.Without(list{1}, list{1}))
}
