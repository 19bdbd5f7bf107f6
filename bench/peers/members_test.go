package main

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestMembers(t *testing.T) {
	var out strings.Builder
	c := newCommand()
	c.SetOut(&out)
	c.SetArgs([]string{"members", "--before", "10ms", "--repeat", "1", "--dir", t.TempDir()})
	require.NoError(t, c.ExecuteContext(t.Context()))
	require.Equal(t, 2+len(editSteps())*len(editSystems()), strings.Count(out.String(), "|\n"), out.String())
}

func TestLongestGap(t *testing.T) {
	var at []time.Time
	for _, second := range []int64{0, 9, 10, 13, 14, 30} {
		at = append(at, time.Unix(second, 0))
	}
	require.Equal(t, 3*time.Second, longestGap(at, at[1], at[4]))
	require.Equal(t, 9*time.Second, longestGap(at, time.Unix(8, 0), at[4]), "a gap that began earlier counts")
}
