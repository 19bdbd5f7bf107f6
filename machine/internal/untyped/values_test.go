package untyped

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"
)

// These types refer to each other by many paths.
type (
	order struct {
		Buyer *buyer
		Item  *item
	}
	buyer struct {
		Last  *order
		Liked *item
	}
	item struct {
		First *order
		Owner *buyer
	}
)

// A search along each path took 20 s for each snapshot of twenty such types.
func TestASearchOfTypesMeetsEachOnce(t *testing.T) {
	asked := map[reflect.Type]bool{}
	require.False(t, reaches(reflect.TypeFor[order](), func(of reflect.Type) bool {
		require.False(t, asked[of], "%v comes twice", of)
		asked[of] = true
		return false
	}))
	require.Len(t, asked, 6)
}
