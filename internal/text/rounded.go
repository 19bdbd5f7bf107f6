package text

import (
	"strconv"
	"strings"
)

// Significant rounds a number to some significant digits.
func Significant(v float64, digits int) float64 {
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', digits, 64), 64) // It has just been written.
	return v
}

// Rounded writes a number to some significant digits, with commas.
func Rounded(v float64, digits int) string {
	text := strconv.FormatFloat(Significant(v, digits), 'f', -1, 64)
	for i := strings.IndexByte(text+".", '.') - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}
