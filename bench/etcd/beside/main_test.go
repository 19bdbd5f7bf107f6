package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheTableHasMediansAndRanges(t *testing.T) {
	rounds := func(values ...float64) (all [][]figure) {
		for _, v := range values {
			all = append(all, []figure{{"put", v}})
		}
		return all
	}
	var out strings.Builder
	require.NoError(t, table(&out, rounds(30, 10, 20), rounds(5, 40, 1.5)))
	require.Equal(t, `|     | etcd          | Paxon                | Paxon ÷ etcd |
| --- | ---           | ---                  | ---          |
| put | 20 (10 to 30) | 5.00 (1.50 to 40.00) | 0.25         |
`, out.String())
}
