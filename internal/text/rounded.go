package text

import (
	"strconv"
	"strings"
)

// Rounded writes a number to some significant digits, with commas.
func Rounded(v float64, digits int) string {
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', digits, 64), 64) // It has just been written.
	text := strconv.FormatFloat(v, 'f', -1, 64)
	for i := strings.IndexByte(text+".", '.') - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}
