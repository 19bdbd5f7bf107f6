package command_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/seasons"
)

// A variant that refuses a number of processes says which it takes.
func TestAccepted(t *testing.T) {
	for want, takes := range map[string]func(n int) bool{
		"--processes 5 or more":                      func(n int) bool { return n >= 5 },
		"--processes 2 to 4":                         func(n int) bool { return n >= 2 && n <= 4 },
		"one of 1, 3, 5, 7, 9":                       func(n int) bool { return n%2 == 1 },
		"another variant, for it takes none of 1 to": func(int) bool { return false },
	} {
		v, err := seasons.Compose(seasons.Season{
			Name: "x", Apply: func(v seasons.Variant) seasons.Variant { return v },
			Check: func(n int) error {
				if !takes(n) {
					return errors.New("refused")
				}
				return nil
			},
		})
		require.NoError(t, err)
		require.Contains(t, cli.Accepted(v, 9), want)
	}
}
