package teach

import (
	"strings"
	"unicode"
)

// Lengths in a chart.
const (
	columnWidth = 2.75 // 44 px with the smallest letters.
	labelGap    = 0.6
)

// rows are the two rows of a column's labels: the notes, and the messages on the side away from their arrows.
func (o *column) rows() map[int][]label {
	if o.down {
		return map[int][]label{-2: o.notes, -1: o.sent}
	}
	return map[int][]label{-2: o.notes, 1: o.sent}
}

// place moves the last column to the right, until its labels lie on no others.
func (c *chart) place(o *column) {
	before := &c.columns[len(c.columns)-2]
	o.x = before.x + columnWidth
	widest := 0.0
	for row, labels := range o.rows() {
		if len(labels) > 0 {
			o.x = max(o.x, c.free[[2]int{max(o.lane, 1), row}])
			widest = max(widest, c.width(labels))
		}
	}
	o.right = max(before.right, o.x+widest)
}

// close reserves the room of a column's labels.
func (c *chart) close(o *column) {
	for row, labels := range o.rows() {
		if len(labels) > 0 {
			c.free[[2]int{max(o.lane, 1), row}] = o.x + c.width(labels)
		}
	}
}

// mostLabels is how many labels of a row are shown.
const mostLabels = 4

// width estimates the width of a row of labels in a wide font.
func (c *chart) width(labels []label) (em float64) {
	for _, l := range labels[:min(len(labels), mostLabels)] {
		em += labelGap
		for _, r := range c.say(l.text) {
			switch {
			case strings.ContainsRune(" .,:'Iiljtfr", r):
				em += 0.38
			case r > unicode.MaxASCII || strings.ContainsRune("@WMwm<+#", r):
				em++
			case unicode.IsUpper(r):
				em += 0.73
			default:
				em += 0.63
			}
		}
	}
	return em
}
