package text_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/text"
)

func TestPrintableHoweverItIsWritten(t *testing.T) {
	for given, want := range map[string]string{
		"Zoë\t日本 🙂\r\n": "Zoë\t日本 🙂\n", "\x1b]0;title\a\n": "�]0;title�\n", "true\rlie\n": "true�lie\n",
		"\u009b2J \x9b2J\n": "�2J �2J\n", "a\u202eb\x7f\n": "a�b�\n", "\xe6\x97\n": "��\n",
	} {
		assert.Equal(t, want, text.Printable(given))
		for cut := range len(given) {
			var shown strings.Builder
			w := &text.PrintableWriter{To: &shown}
			for _, part := range []string{given[:cut], given[cut:]} {
				n, err := w.Write([]byte(part))
				require.NoError(t, err)
				require.Len(t, part, n)
			}
			assert.Equal(t, want, shown.String(), "%q cut at %d", given, cut)
		}
	}
}

func TestInert(t *testing.T) {
	for cell, want := range map[string]string{
		"": "", "ada-1": "ada-1", "Zoë": "Zoë", "=1+1": "'=1+1", "\t@A1": "' @A1", "a;-1": "a;'-1",
		"a\n+1": "a +1", "-1.5": "-1.5", "-1-1": "'-1-1", "-inf": "'-inf", "\u00a0=A1": "'\u00a0=A1",
	} {
		assert.Equal(t, want, text.Inert(cell))
	}
}

func TestBrief(t *testing.T) {
	require.Equal(t, "Zürich: a b?", text.Brief("Zürich: a\nb\xff"))
	for _, middle := range []string{"line\n", "👩", "a\xff", "\x1b[2J"} {
		for _, reason := range []string{"reason:", "reason: "} { // A cut meets different bytes.
			brief := text.Brief(reason + strings.Repeat(middle, 100_000) + ": advice")
			require.LessOrEqual(t, len(brief), 2000)
			require.True(t, text.IsPlain(brief), "%q", brief)
			require.Regexp(t, `^reason:.* \[\.\.\.\] .*: advice$`, brief)
			require.Equal(t, brief, text.Brief(brief))
		}
	}
}
