package draw

import (
	"strconv"
	"strings"
	"unicode"
)

const (
	fontSize   = 9.0
	glyphWidth = 0.61 * fontSize // Of a font of fixed width; the common ones have 0.60 em.
	lineHeight = 11.0
	maxLabel   = 36 // Runes of a label; the title has the rest.
)

// textWidth is how wide a line of text is, in pixels.
func textWidth(text string) float64 { return float64(cells(text)) * glyphWidth }

// cells is how many columns a text takes in a font of fixed width.
func cells(text string) int {
	n := 0
	for _, r := range text {
		n++
		if r >= 0x1100 && unicode.In(r, unicode.Han, unicode.Hangul, unicode.Hiragana, unicode.Katakana) {
			n++
		}
	}
	return n
}

// splitCall gives of "write(1.p1.1, x) commit" what names the call, "write(1.p1.1", and what
// follows the parentheses. The value in them may hold parentheses itself.
func splitCall(text string) (call, outcome string) {
	call = text
	if i := strings.IndexAny(text, ",)"); i >= 0 {
		call = text[:i]
	}
	if strings.HasPrefix(text[len(call):], ")") {
		outcome = strings.TrimSpace(text[len(call)+1:])
	}
	return strings.ReplaceAll(call, " ", ""), outcome
}

func number[T ~uint64](n T) string { return strconv.FormatUint(uint64(n), 10) }
