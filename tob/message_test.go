package tob_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

func TestClientsAreReadAsTheyAreWritten(t *testing.T) {
	for _, c := range []tob.Client{
		{}, {1, 2, 3, 4}, {math.MaxUint32, math.MaxUint64, math.MaxUint64, math.MaxUint64},
	} {
		got, err := tob.ParseClient(c.String())
		require.NoError(t, err)
		require.Equal(t, c, got)
	}
	require.Equal(t, "p1.2.3.4", tob.Client{1, 2, 3, 4}.String())
	for _, s := range []string{
		"", "p", "1.2.3.4", "p1.2.3", "p1.2.3.4.5", "pp1.2.3.4", "p1.2.3.-4", "p1.2.3.+4", "p1.2.3.",
		"p4294967296.2.3.4", "p1.18446744073709551616.3.4", "p1.2.3.4 ", "P1.2.3.4",
	} {
		c, err := tob.ParseClient(s)
		require.ErrorContains(t, err, "expected the form p1.2.3.4", s)
		require.ErrorContains(t, err, `client "`+s+`"`)
		require.Zero(t, c)
	}
}

func TestPositionsAreReadAsTheyAreWritten(t *testing.T) {
	for _, p := range []tob.Position{{1, 0}, {17, 3}, {math.MaxUint64, math.MaxUint32}} {
		got, err := tob.ParsePosition(p.String())
		require.NoError(t, err)
		require.Equal(t, p, got)
	}
	require.Equal(t, "17/3", tob.Position{Instance: 17, Offset: 3}.String())
	for _, s := range []string{
		"", "/", "17", "17/", "/3", "0/0", "-1/0", "1/4294967296", "18446744073709551616/0", "1/0/0", "1.0",
	} {
		p, err := tob.ParsePosition(s)
		require.EqualError(t, err, `position "`+s+`": expected instance/offset, such as 17/0, `+
			"with an instance of at least 1")
		require.Zero(t, p)
	}
}

func FuzzParseClient(f *testing.F) {
	f.Add("p1.2.3.4")
	f.Add("p01.2.3.4")
	f.Fuzz(func(t *testing.T, s string) {
		if c, err := tob.ParseClient(s); err == nil {
			again, err := tob.ParseClient(c.String())
			require.NoError(t, err)
			require.Equal(t, c, again)
		}
	})
}

func FuzzParsePosition(f *testing.F) {
	f.Add("17/3")
	f.Add("0/0")
	f.Fuzz(func(t *testing.T, s string) {
		if p, err := tob.ParsePosition(s); err == nil {
			require.Positive(t, p.Instance)
			again, err := tob.ParsePosition(p.String())
			require.NoError(t, err)
			require.Equal(t, p, again)
		}
	})
}

func TestPositionsAreOrdered(t *testing.T) {
	ascending := []tob.Position{{1, 0}, {1, 1}, {2, 0}, {2, 5}, {3, 1}}
	for i, p := range ascending {
		for j, q := range ascending {
			require.Equal(t, i < j, p.Less(q), "%v and %v", p, q)
		}
	}
}

func TestTraceForms(t *testing.T) {
	k := register.Round{Number: 3, Process: 1, Incarnation: 2}
	for want, m := range map[string]interface{ String() string }{
		"FORWARD(5 bytes)":      tob.Forward{Frames: []byte("12345")},
		"DECISION(L7,3.p1.2)":   tob.Decision{Instance: 7, Round: k},
		"PULL(L7)":              tob.Pull{Next: 7},
		"UPDATE(L7+2,next=L11)": tob.Update{First: 7, Batches: make([]register.Value, 2), Next: 11},
		"pending":               tob.Pending,
		"delivered":             tob.Delivered,
		"forgotten":             tob.Forgotten,
		"expired":               tob.Expired,
		"full":                  tob.Full,
		"too large":             tob.TooLarge,
		"Status(7)":             tob.Status(7),
		"Status(-1)":            tob.Status(-1),
	} {
		require.Equal(t, want, m.String())
	}
	require.Equal(t, []process.Message{tob.Forward{}, tob.Decision{}, tob.Pull{}, tob.Update{}},
		tob.Messages())
}
