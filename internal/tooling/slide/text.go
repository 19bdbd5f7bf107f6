package slide

import (
	"strings"
	"unicode"
)

// The widths of the letters from the space to the tilde, as two digits each, in hundredths of the size.
const (
	regularWidths = "2936417557857025353545752932293057575757575757575757303075757548" +
		"9062626369575270682727595078677154716257556662896255623530357545" +
		"45555749575532575725255225885755575737473557537453534757305775"
	boldWidths = "3141477563907828414147753437343363636363636363636363363675757552" +
		"9070696675616174753333705790757666766965617370996965654133417545" +
		"45616453646139646431316031946462646444544364598358595264336475"
)

// Style is the look of a text.
type Style struct {
	Size   float64
	Colour Colour
	Bold   bool
}

// Measure is the width of a plain text.
func (s Style) Measure(text string) float64 {
	widths, sum := regularWidths, 0
	if s.Bold {
		widths = boldWidths
	}
	for _, r := range text {
		switch n := 2 * int(r-' '); {
		case n >= 0 && n < len(widths):
			sum += 10*int(widths[n]-'0') + int(widths[n+1]-'0')
		case strings.ContainsRune("·’‘", r):
			sum += 30
		case strings.ContainsRune("“”–", r):
			sum += 47
		default:
			sum += 76
		}
	}
	return float64(sum) * s.Size / 100
}

// Printable replaces the characters that XML or the PDF cannot hold.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsGraphic(r) || r > 0xffff {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}

// Plain writes a text as it is, and returns it.
func (p *Page) Plain(at Point, s Style, text string) *Shape {
	text = Printable(text)
	p.Shapes = append(p.Shapes, Shape{
		Area: Area{at.X, at.Y, s.Measure(text), s.Size}, Text: text, Bold: s.Bold,
		Fill: s.Colour, Stroke: None,
	})
	return &p.Shapes[len(p.Shapes)-1]
}

// piece is a word, a token of a value, or what clings to one of them.
type piece struct {
	text          string
	value, strong bool
	spaced        bool // A space stands before it.
}

// Phrase is a row of words and tokens.
type Phrase []piece

// emphasis stands for the asterisk that begins or ends an emphasis.
const emphasis = '\x00'

// unmarked drops the pairs of backticks, and replaces the pairs of asterisks. Any other such sign is text, as
// on the page.
func unmarked(text string) string {
	var b strings.Builder
	for text = strings.ReplaceAll(text, string(emphasis), string(unicode.ReplacementChar)); text != ""; {
		at := strings.IndexAny(text, "`*")
		if at < 0 {
			break
		}
		b.WriteString(text[:at])
		sign := text[at : at+1]
		inner, rest, closed := strings.Cut(text[at+1:], sign)
		switch {
		case !closed, inner == "", sign == "*" && unicode.IsSpace(rune(inner[0])):
			inner, rest = sign, text[at+1:]
		case sign == "*":
			inner = string(emphasis) + inner + string(emphasis)
		}
		b.WriteString(inner)
		text = rest
	}
	return b.String() + text
}

// mostPieces is more than fit on a page. Each may become a shape.
const mostPieces = 10_000

// Words reads a text with `code` and *emphasis*. The values X, Y, Z, W and U become tokens. A text that no
// page can hold ends with an ellipsis.
func Words(text string) (all Phrase) {
	strong := false
	for word := range strings.FieldsSeq(unmarked(text)) {
		for spaced := true; word != ""; {
			if len(all) == mostPieces {
				return append(all, piece{text: "...", spaced: true})
			}
			if word[0] == emphasis {
				strong, word = !strong, word[1:]
				continue
			}
			letter := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
			rest := strings.TrimLeftFunc(word, letter)
			if rest == word {
				rest = strings.TrimLeftFunc(word, func(r rune) bool { return !letter(r) && r != emphasis })
			}
			text := word[:len(word)-len(rest)]
			value := len(text) == 1 && strings.ContainsAny(text, "XYZWU")
			all = append(all, piece{text, value, strong, spaced})
			word, spaced = rest, false
		}
	}
	return all
}

// Label is a text, some values and a further text, each of which may be empty.
func Label(text string, values []string, after string) (all Phrase) {
	for word := range strings.FieldsSeq(text) {
		all = append(all, piece{text: word, spaced: true})
	}
	for _, v := range values {
		all = append(all, piece{text: v, value: true, spaced: true})
	}
	for word := range strings.FieldsSeq(after) {
		all = append(all, piece{text: word, spaced: true})
	}
	return all
}

func tokenStyle(s Style) Style { return Style{0.88 * s.Size, Paper, true} }

func (c piece) width(s Style) float64 {
	if c.value {
		return max(1.12*s.Size, tokenStyle(s).Measure(c.text)+0.45*s.Size)
	}
	s.Bold = s.Bold || c.strong
	return s.Measure(c.text)
}

// Width is that of the phrase in one line.
func (f Phrase) Width(s Style) (width float64) {
	for n, c := range f {
		if width += c.width(s); c.spaced && n > 0 {
			width += s.Measure(" ")
		}
	}
	return width
}

// Lines breaks the phrase at spaces.
func (f Phrase) Lines(s Style, width float64) (lines []Phrase) {
	for len(f) > 0 {
		end := 0
		for n := 1; n <= len(f) && (end == 0 || f[:n].Width(s) <= width); n++ {
			if n == len(f) || f[n].spaced {
				end = n
			}
		}
		lines, f = append(lines, f[:end]), f[end:]
	}
	return lines
}

// Write writes a phrase in one line, from its left end on the baseline.
func (p *Page) Write(at Point, s Style, f Phrase) {
	for n := 0; n < len(f); n++ {
		c := f[n]
		if c.spaced && n > 0 {
			at.X += s.Measure(" ")
		}
		text := []byte(c.text)
		for ; !c.value && n+1 < len(f) && !f[n+1].value && f[n+1].strong == c.strong; n++ {
			if f[n+1].spaced {
				text = append(text, ' ')
			}
			text = append(text, f[n+1].text...)
		}
		c.text = string(text)
		width := c.width(s)
		if token := tokenStyle(s); c.value {
			p.Box(Area{at.X, at.Y - 0.92*s.Size, width, 1.12 * s.Size}, s.Size/4, ColourOf(c.text), None)
			p.Plain(Point{at.X + (width-token.Measure(c.text))/2, at.Y - 0.04*s.Size}, token, c.text)
		} else {
			p.Plain(at, Style{s.Size, s.Colour, s.Bold || c.strong}, c.text)
		}
		at.X += width
	}
}

// Centre writes a phrase around a point, in smaller letters if it is wider than most.
func (p *Page) Centre(at Point, most float64, s Style, f Phrase) {
	s = f.fitted(s, most)
	p.Write(Point{at.X - f.Width(s)/2, at.Y + 0.36*s.Size}, s, f)
}

func (f Phrase) fitted(s Style, width float64) Style {
	s.Size *= min(1, width/max(1, f.Width(s)))
	return s
}

// leading is the distance of two baselines, in sizes.
const leading = 1.34

// Paragraph writes a text into an area, in smaller letters if need be. It returns where the text ends.
func (p *Page) Paragraph(a Area, s Style, text string) (bottom float64) {
	const smallest = 6
	f := Words(text)
	for s.Size > smallest && leading*s.Size*float64(len(f.Lines(s, a.W))) > a.H {
		s.Size--
	}
	for _, line := range f.Lines(s, a.W) {
		p.Write(Point{a.X, a.Y + s.Size}, s, line)
		a.Y += leading * s.Size
	}
	return a.Y
}
