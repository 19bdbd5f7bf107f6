//go:build long

package clientcmd

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTailStopsAtARestoredCluster(t *testing.T) {
	for _, earlier := range []bool{false, true} {
		old := delivering(t, "demo", earlier, "old")
		restored := delivering(t, "demo 2", earlier, "new0", "new1")
		for processes, flags := range map[int][]string{1: nil, 2: nil, 4: {"--liars", "1"}} {
			r, o := newRestoring(t, processes, old, restored), &Tail{From: "1/0", Format: "text"}
			aim(t, &o.Connection, r.urls(), flags...)
			err := o.Run(t.Context(), r, t.Logf)
			require.ErrorContains(t, err, `this is the cluster "demo 2", expected "demo"`)
			require.NotContains(t, err.Error(), "to continue")
			require.Equal(t, "old\n", r.shown.String())

			aim(t, &o.Connection, r.urls(), append(flags, "--cluster", "demo")...)
			require.ErrorContains(t, o.Run(t.Context(), r, t.Logf), `expected "demo"`)
		}
	}
}
