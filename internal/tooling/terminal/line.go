package terminal

import (
	"io"
	"regexp"
	"strings"

	"github.com/rivo/uniseg"
)

// Clip cuts a line of progress to a terminal, at a space if it has one. A line that wraps is never erased.
// The last column stays free, because some terminals wrap when it is filled.
func Clip(to io.Writer, line string) string { return clip(line, Width(to)-1) }

func clip(line string, width int) string {
	const more = "…"
	if width <= 0 || columns(line) <= width {
		return line
	}
	line = strings.TrimRight(line, " ")
	if missing := width - columns(line); missing >= 0 {
		return line + strings.Repeat(" ", missing) // Spaces erase an earlier line.
	}
	for columns(line+more) > width {
		if space := strings.LastIndexByte(line, ' '); space > width/2 {
			line = line[:space]
		} else {
			runes := []rune(line)
			line = string(runes[:min(len(runes)-1, width)])
		}
	}
	return line + more
}

// Fold breaks the lines of a text that exceed a width, at spaces, and indents their continuations. A width of
// 0 leaves the text as it is.
func Fold(text string, width int) string {
	const indent = "    "
	var b strings.Builder
	for line := range strings.Lines(text) {
		used := 0
		for word := range strings.SplitAfterSeq(line, " ") {
			if width > 0 && used > len(indent) && used+columns(strings.TrimSpace(word)) > width {
				b.WriteString("\n" + indent)
				used = len(indent)
			}
			b.WriteString(word)
			used += columns(word)
		}
	}
	return strings.ReplaceAll(b.String(), " \n"+indent, "\n"+indent)
}

// bar has the parts of a line with a bar: its text, its percentage, its full and empty cells, and its
// figures.
var bar = regexp.MustCompile(`^(.*?)( +\d+% \|)(█*)( *)(\|.*?) *$`)

// squeeze is clip for a line that may have a bar. The bar yields first, then the text, and the figures last.
func squeeze(line string, width int) string {
	parts := bar.FindStringSubmatch(line)
	if parts == nil || width <= 0 || columns(line) <= width {
		return clip(line, width)
	}
	words, percent, figures := parts[1], parts[2], parts[5]
	room := width - columns(percent+figures)
	words = clip(words, max(room, leastWords))
	full, all := columns(parts[3]), columns(parts[3]+parts[4])
	cells := min(all, max(0, room-columns(words)))
	full = full * cells / max(all, 1)
	return clip(words+percent+strings.Repeat("█", full)+strings.Repeat(" ", cells-full)+figures, width)
}

// leastWords is the room that the text keeps beside the figures.
const leastWords = 16

func columns(s string) int { return uniseg.StringWidth(s) }

// Clipping is a terminal for a library that draws progress. It fits what stands between carriage returns.
type Clipping struct{ Terminal io.Writer }

// Write takes whole lines.
func (c Clipping) Write(p []byte) (int, error) {
	lines, width := strings.Split(string(p), "\r"), Width(c.Terminal)-1
	for i, line := range lines {
		lines[i] = squeeze(line, width)
	}
	if _, err := io.WriteString(c.Terminal, strings.Join(lines, "\r")); err != nil {
		return 0, err
	}
	return len(p), nil
}
