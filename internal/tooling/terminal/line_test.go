package terminal

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestClip(t *testing.T) {
	for line, clipped := range map[string]string{
		"fits":                            "fits",
		"exactly twel":                    "exactly twel",
		"1234567 states, 123456":          "1234567…",
		"onelongwordwithoutend":           "onelongword…",
		"日本語日本語日本語":                       "日本語日本…",
		"short" + strings.Repeat(" ", 20): "short       ",
		strings.Repeat(" ", 20):           strings.Repeat(" ", 12),
	} {
		assert.Equal(t, clipped, clip(line, 12))
		assert.Equal(t, line, clip(line, -1), "the width is not known")
		assert.NotPanics(t, func() { clip(line, 1) })
	}
}

func TestABarYieldsBeforeItsFigures(t *testing.T) {
	const line = "fall+spring+winter, C=1024  50% |█████     | (5/10) [3s:3s] "
	for width, squeezed := range map[int]string{
		-1: line,
		60: line,
		53: "fall+spring+winter, C=1024  50% |██  | (5/10) [3s:3s]",
		45: "fall+spring+winter,…  50% |█ | (5/10) [3s:3s]",
		30: "fall+spring+win…  50% ||…",
	} {
		assert.Equal(t, squeezed, squeeze(line, width), width)
	}
}

func TestFold(t *testing.T) {
	const text = "p1  ready\n  one two three four five\n"
	assert.Equal(t, text, Fold(text, 0))
	assert.Equal(t, "p1  ready\n  one two\n    three\n    four\n    five\n", Fold(text, 12))
}
