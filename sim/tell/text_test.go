package tell_test

import (
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/sim/tell"
)

func TestPretty(t *testing.T) {
	for text, expected := range map[string]string{
		`read returned "\xc0"`:                    "read returned no-op",
		`W("\x96\x03\x01\x00\x01\x01\xc4\x02m4")`: `W(["m4"])`,
		`"\x01\x02" "\x97"…(58 bytes)`:            "2 bytes 58 bytes",
		`"m1........"…(51 bytes) "a\"b"`:          `"m1…" "a\"b"`,
		`cut "a\x96\x0`:                           `cut "a…`,
		"a\x00\xc0":                               "a??",
	} {
		assert.Equal(t, expected, tell.Pretty(text))
		assert.Equal(t, expected, tell.Pretty(expected))
	}
}

// FuzzTexts holds that any text becomes printable.
func FuzzTexts(f *testing.F) {
	for text := range labels {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var r tell.Rounds
		r.See(text)
		for _, shown := range []string{tell.Pretty(text), tell.Lamport.Say(r.Short(tell.Label(text)))} {
			require.True(t, utf8.ValidString(shown), "%q", shown)
			require.NotContains(t, shown, "\x00")
		}
	})
}
