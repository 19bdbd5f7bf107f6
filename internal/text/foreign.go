package text

import (
	"io"
	"strconv"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// commands tells whether a character does more than stand for itself: a control character, a separator of
// lines, or one that reorders the text behind it.
func commands(r rune) bool {
	return unicode.IsControl(r) || '\u2028' <= r && r <= '\u202e' || '\u2066' <= r && r <= '\u2069'
}

// IsPlain tells whether a name is UTF-8 without control characters.
func IsPlain(s string) bool {
	return utf8.ValidString(s) && !strings.ContainsFunc(s, unicode.IsControl)
}

// Printable keeps a text from commanding a terminal. Lines and tabs stay. Other control characters, and bytes
// that are no UTF-8, become U+FFFD.
func Printable(s string) string {
	return strings.Map(func(r rune) rune {
		if commands(r) && r != '\n' && r != '\t' {
			return unicode.ReplacementChar
		}
		return r
	}, strings.ReplaceAll(s, "\r\n", "\n"))
}

// OneLine is Printable for a cell or a name, which must not pass for further lines or columns. All control
// characters become spaces.
func OneLine(s string) string {
	return strings.Map(func(r rune) rune {
		if commands(r) {
			return ' '
		}
		return r
	}, s)
}

// The bounds of Brief, in bytes.
const (
	maxBrief  = 2000
	briefTail = 500
)

// Brief is OneLine for a text that quotes an error of any length. The result has at most 2,000 bytes. A
// longer text loses its middle, because the reason is at the beginning and the advice is at the end.
func Brief(s string) string {
	const gap = " [...] "
	if len(s) > maxBrief {
		s = s[:maxBrief-briefTail-len(gap)] + gap + s[len(s)-briefTail:]
	}
	return OneLine(strings.ToValidUTF8(s, "?")) // U+FFFD would be longer than the byte that it replaces.
}

// Inert is OneLine for a cell of a CSV file. It also keeps a spreadsheet from taking the text for a formula.
// Some split cells at semicolons. A negative number stays as it is.
func Inert(cell string) string {
	if _, err := strconv.ParseFloat(cell, 64); err == nil && strings.Trim(cell, "-.0123456789") == "" {
		return cell
	}
	parts := strings.Split(OneLine(cell), ";")
	for n, part := range parts {
		bare := strings.TrimLeftFunc(part, func(r rune) bool {
			return r == ' ' || r == '"' || !unicode.IsPrint(r)
		})
		if strings.IndexAny(bare, "=+-@") == 0 {
			parts[n] = "'" + part
		}
	}
	return strings.Join(parts, ";")
}

// PrintableWriter passes on what is written to it, as Printable. It is safe for concurrent use.
type PrintableWriter struct {
	To io.Writer

	mu   sync.Mutex
	held string // The beginning of a character or of "\r\n", whose rest may come with the next write.
}

// Write implements io.Writer.
func (w *PrintableWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	all := w.held + string(p)
	end := len(strings.TrimSuffix(all, "\r"))
	for at := max(len(all)-utf8.UTFMax+1, 0); at < end; at++ {
		if !utf8.FullRuneInString(all[at:]) {
			end = at
		}
	}
	w.held = all[end:]
	if _, err := io.WriteString(w.To, Printable(all[:end])); err != nil {
		return 0, err
	}
	return len(p), nil
}
