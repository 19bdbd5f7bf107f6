//go:build long

package walk

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Winter assumes that few processes crash. A walk that breaks this assumption must fail.
func TestAFailureIsShortenedToItsCause(t *testing.T) {
	long := Script{Setting{Subject: Broadcast, Variant: "winter", Founders: 3, Retain: true}, []Step{
		{Do: Backup, P: 2}, {Do: Start, P: 9}, {Do: Window, N: 2, At: 3}, {Do: Kill}, {Do: Start, P: 3},
	}}
	long.reckless = true
	played, failure := long.Play(t)
	require.NotNil(t, failure)
	require.Len(t, played.Steps, 4, "there is no p9")
	short, failure := played.Shorten(t, failure)
	require.Equal(t, Serves, failure.Property)
	require.Equal(t, "   0. start 3 founders of plain broadcast, variant winter\n   1. kill -9 all processes",
		short.String())
}
