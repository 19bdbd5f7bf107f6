//go:build unix

package local_test

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/bench/internal/local"
)

func TestMain(m *testing.M) {
	if bench.IsChild() {
		os.Exit(bench.ServeChildWith(nil, local.System()))
	}
	os.Exit(m.Run())
}

func TestFirstContender(t *testing.T) { measure(t, local.Contenders()[:1]) }

func measure(t *testing.T, contenders []local.Contender) {
	t.Helper()
	for _, contender := range contenders {
		t.Run(contender.Name, func(t *testing.T) {
			t.Parallel()
			r, err := local.Measure(t.Context(), local.Config{
				Contender: contender, Size: 64, Duration: 10 * time.Millisecond, Dir: t.TempDir(),
			})
			require.NoError(t, err)
			require.Positive(t, r.One.Sent)
			require.LessOrEqual(t, r.One.P50, r.One.P99)
			require.Equal(t, !contender.Bare, r.Many.Sent >= r.One.Sent+1024)
			require.Positive(t, r.Takeover)
		})
	}
}
