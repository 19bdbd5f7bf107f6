package bench

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func lyingConfig() Config {
	return Config{
		Settings: []Setting{
			{Processes: 4, Variant: "byzantine+fall", At: AtOthers, Size: 16, Outstanding: 2},
		},
		Duration: 20 * time.Millisecond, Repeat: 1, Lie: &Lie{Kind: Silence},
	}
}

// TestLie runs real processes with keys. The loads end only when all is delivered, so under another leader.
func TestLie(t *testing.T) {
	c := lyingConfig()
	c.Dir, c.Duration, c.Suspicion = t.TempDir(), time.Second, 2*time.Second
	ctx, cancel := context.WithTimeout(t.Context(), 4*guard)
	defer cancel()
	r, err := Measure(ctx, c, "")
	require.NoError(t, err)
	require.True(t, r.LeaderChanged)
	require.Positive(t, r.Delivered)
}

func TestLieIsChecked(t *testing.T) {
	require.NoError(t, lyingConfig().Check())
	for want, change := range map[string]func(c *Config){
		"lie fib: expected equivocate": func(c *Config) { c.Lie.Kind = "fib" },
		"lie at 150%":                  func(c *Config) { c.Lie.After = 1.5 },
		"no client":                    func(c *Config) { c.Client = true },
		"a Byzantine variant":          func(c *Config) { c.Settings[0].Variant = "spring" },
		"at other or others":           func(c *Config) { c.Settings[0].At = AtLeader },
	} {
		c := lyingConfig()
		change(&c)
		require.ErrorContains(t, c.Check(), want)
	}
}
