package plot

import (
	"image/color"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Lengths are in points. A screen has 96 pixels to the inch, so that 600 points are 800 pixels.
const (
	defaultWidth = vg.Length(600)
	margin       = vg.Length(9)
)

// chartHeight is that of the axes and what is between them. The axes take as much of a small chart as of
// a large one.
func chartHeight(width vg.Length) vg.Length { return width*0.42 + 50 }

// tones is the number of colours, and of markers and patterns. most is that of series in one picture: from
// the ninth on, the colours come again, with other markers, patterns and dashes.
const (
	tones = 8
	most  = 2 * tones
)

// tone returns the colour of series i, from 0. The palette is that of Okabe and Ito, which colour-blind
// people can tell apart. Its yellow is too light for a line, and grey stands in its place.
func tone(i int) color.RGBA {
	return [tones]color.RGBA{
		{0, 114, 178, 255},   // Blue.
		{213, 94, 0, 255},    // Vermilion.
		{0, 158, 115, 255},   // Bluish green.
		{204, 121, 167, 255}, // Reddish purple.
		{230, 159, 0, 255},   // Orange.
		{86, 180, 233, 255},  // Sky blue.
		{0, 0, 0, 255},       // Black.
		{128, 128, 128, 255}, // Grey.
	}[i%tones]
}

// shape chooses the marker or the pattern of series i.
func shape(i int) int { return (i + 3*(i/tones)) % tones }

func marker(i int) draw.GlyphDrawer {
	return [tones]draw.GlyphDrawer{
		draw.CircleGlyph{},
		draw.BoxGlyph{},
		draw.PyramidGlyph{},
		draw.RingGlyph{},
		draw.SquareGlyph{},
		draw.TriangleGlyph{},
		draw.CrossGlyph{},
		draw.PlusGlyph{},
	}[shape(i)]
}

func dashes(i int, dashed bool) []vg.Length {
	switch again := i >= tones; {
	case again && dashed:
		return []vg.Length{1.5, 2}
	case again:
		return []vg.Length{8, 2, 1.5, 2}
	case dashed:
		return []vg.Length{5, 3}
	}
	return nil
}

func grey(of uint8) color.Color { return color.RGBA{of, of, of, 255} }

// letters is a style of text, size in points. All have one face, because vgpdf embeds one.
func letters(size float64, c color.Color, handler text.Handler) text.Style {
	f := font.Font{Typeface: "Liberation", Variant: "Sans"}
	return text.Style{
		Color: c, Font: font.From(f, vg.Length(size)),
		XAlign: text.XLeft, YAlign: text.YTop, Handler: handler,
	}
}
