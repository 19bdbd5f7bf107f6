package bench

import (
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
