package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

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
		"Status(8)":             tob.Status(8),
		"Status(-1)":            tob.Status(-1),
	} {
		require.Equal(t, want, m.String())
	}
	require.Equal(t, []process.Message{tob.Forward{}, tob.Decision{}, tob.Pull{}, tob.Update{}},
		tob.Messages())
}

func TestDescribe(t *testing.T) {
	for want, b := range map[string]register.Value{
		"[]":             nil,
		"no-op":          {0xc0},
		`["a" "b"]`:      batch(stranger(0), 1, "a", "b"),
		`[⊥]`:            batch(stranger(0), 1, ""),
		`"\xc1"`:         {0xc1},
		`"\xc0\xc0"`:     {0xc0, 0xc0},
		`"\x96\x01\x02"`: {0x96, 1, 2},
	} {
		require.Equal(t, want, tob.Describe(b))
	}
}
