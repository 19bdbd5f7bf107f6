package frame_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob/frame"
)

func TestClientsAreReadAsTheyAreWritten(t *testing.T) {
	for _, c := range []frame.Client{
		{}, {1, 2, 3, 4}, {math.MaxUint32, math.MaxUint64, math.MaxUint64, math.MaxUint64},
	} {
		got, err := frame.ParseClient(c.String())
		require.NoError(t, err)
		require.Equal(t, c, got)
	}
	require.Equal(t, "p1.2.3.4", frame.Client{1, 2, 3, 4}.String())
	for _, s := range []string{
		"", "p", "1.2.3.4", "p1.2.3", "p1.2.3.4.5", "pp1.2.3.4", "p1.2.3.-4", "p1.2.3.+4", "p1.2.3.",
		"p4294967296.2.3.4", "p1.18446744073709551616.3.4", "p1.2.3.4 ", "P1.2.3.4",
	} {
		c, err := frame.ParseClient(s)
		require.ErrorContains(t, err, "expected the form p1.2.3.4", s)
		require.ErrorContains(t, err, `client "`+s+`"`)
		require.Zero(t, c)
	}
}

func TestPositionsAreReadAsTheyAreWritten(t *testing.T) {
	for _, p := range []frame.Position{{1, 0}, {17, 3}, {math.MaxUint64, math.MaxUint32}} {
		got, err := frame.ParsePosition(p.String())
		require.NoError(t, err)
		require.Equal(t, p, got)
	}
	require.Equal(t, "17/3", frame.Position{Instance: 17, Offset: 3}.String())
	for _, s := range []string{
		"", "/", "17", "17/", "/3", "0/0", "-1/0", "1/4294967296", "18446744073709551616/0", "1/0/0", "1.0",
	} {
		p, err := frame.ParsePosition(s)
		require.EqualError(t, err, `position "`+s+`": expected instance/offset, such as 17/0, `+
			"with an instance of at least 1")
		require.Zero(t, p)
	}
}

func FuzzParseClient(f *testing.F) {
	f.Add("p1.2.3.4")
	f.Add("p01.2.3.4")
	f.Fuzz(func(t *testing.T, s string) {
		if c, err := frame.ParseClient(s); err == nil {
			again, err := frame.ParseClient(c.String())
			require.NoError(t, err)
			require.Equal(t, c, again)
		}
	})
}

func FuzzParsePosition(f *testing.F) {
	f.Add("17/3")
	f.Add("0/0")
	f.Fuzz(func(t *testing.T, s string) {
		if p, err := frame.ParsePosition(s); err == nil {
			require.Positive(t, p.Instance)
			again, err := frame.ParsePosition(p.String())
			require.NoError(t, err)
			require.Equal(t, p, again)
		}
	})
}

func TestPositionsAreOrdered(t *testing.T) {
	ascending := []frame.Position{{1, 0}, {1, 1}, {2, 0}, {2, 5}, {3, 1}}
	for i, p := range ascending {
		for j, q := range ascending {
			require.Equal(t, i < j, p.Less(q), "%v and %v", p, q)
		}
	}
}
