package torture

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons/catalog"
)

func TestTT11Back(t *testing.T) {
	v, err := catalog.ByName("winter")
	require.NoError(t, err)
	r, faulty := showing(t, `{"process":1,"ready":true,"version":"1"}`)
	r.Variant = v
	killEach := func() {
		for id := range process.ID(3) {
			require.NoError(t, r.inflict(t.Context(), faulty, fault{kind: Kill, target: id + 1}))
		}
	}
	over, _ := r.risk(r.members[0])
	killEach()
	require.Equal(t, 1, r.faults[Kill], "only the process without a vote may crash again")
	over()
	killEach()
	require.Equal(t, 4, r.faults[Kill], "a process that is ready lets the next one crash")

	r, faulty = showing(t, `{"process":1,"ready":false,"version":"1","problem":"no vote"}`)
	r.Variant = v
	require.ErrorContains(t, r.inflict(t.Context(), faulty, fault{kind: Kill, target: 1}),
		"p1 was not ready after its restart (no vote)")
}
