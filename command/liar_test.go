package command

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLiarsNeedAVariantThatToleratesThem(t *testing.T) {
	for args, reason := range map[string]string{
		"cluster --liar 1":                                "fall+spring tolerates no liar",
		"cluster --variant byzantine --liar 5":            "process 5 of 4",
		"cluster --variant byzantine --liar 1 --liar 2":   "2 liars among 4 processes",
		"torture --lies mute":                             "expected a Byzantine variant",
		"torture --variant byzantine --lies fib":          `unknown lie "fib"`,
		"kv --engine byzantine+fall --dir " + t.TempDir(): "a client of Redis believes the one process",
	} {
		r := paxon(t, "", strings.Fields(args)...)
		require.Equal(t, 2, r.status, args)
		require.Contains(t, r.stderr, reason)
	}
}
