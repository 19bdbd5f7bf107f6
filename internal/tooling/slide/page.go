package slide

import (
	"fmt"
	"hash/fnv"
	"math"
	"strings"
)

// The size of a slide, and its margin.
const (
	Width  = 960
	Height = 540
	Margin = 44
)

// Colour is 0xRRGGBB, or None.
type Colour int32

// The light colours of teach/page/src/base.css.
const (
	None   Colour = -1
	Paper  Colour = 0xffffff // That of cards: a slide is also printed.
	Panel  Colour = 0xeeede9
	Ink    Colour = 0x1b1d27
	Muted  Colour = 0x565a66
	Rule   Colour = 0xd3d2cd
	Accent Colour = 0x2f3380
	Lit    Colour = 0xffefb0 // Paler than on the page, because text stands on it.
	Good   Colour = 0x00704f
	Bad    Colour = 0xb3261e
)

// ColourOf is the colour of a value, as on the page.
func ColourOf(value string) Colour {
	hues := [...]Colour{
		0x0a69b5, 0xbd5200, 0x007a5a, 0xa63a86, 0x6346c9, 0x08747f, 0xc22f4a, 0x686f00, 0x85522c, 0x2d4c9c,
	}
	if n := strings.Index("XYZW", value); n >= 0 && len(value) == 1 {
		return hues[n]
	}
	if value == "no-op" || value == "⊥" {
		return Muted
	}
	h := fnv.New32a()
	h.Write([]byte(value))
	return hues[4+h.Sum32()%6]
}

// RGB is the three parts of the colour.
func (c Colour) RGB() (r, g, b int) { return int(c >> 16), int(c >> 8 & 0xff), int(c & 0xff) }

// Pale is the colour mixed with much white.
func (c Colour) Pale() Colour {
	r, g, b := c.RGB()
	mix := func(part int) Colour { return Colour(0xff - (0xff-part)/7) }
	return mix(r)<<16 | mix(g)<<8 | mix(b)
}

func (c Colour) css() string {
	if c == None {
		return "none"
	}
	return fmt.Sprintf("#%06x", int32(c))
}

// Point is a place on a page.
type Point struct{ X, Y float64 }

// Area is a rectangle on a page.
type Area struct{ X, Y, W, H float64 }

// Shape is a text if it has one, a line or a polygon if it has points, and otherwise a box with round
// corners.
type Shape struct {
	Area         // A text has its baseline at Y, and its size in H.
	Radius       float64
	Points       []Point
	Text         string
	Bold         bool
	Link         string
	Fill, Stroke Colour
	Thickness    float64
	Dashed       bool
}

// Page is a picture. Later shapes cover earlier ones.
type Page struct {
	Width, Height float64
	Shapes        []Shape
}

// Box draws a box with round corners.
func (p *Page) Box(a Area, radius float64, fill, stroke Colour) *Shape {
	radius = min(radius, a.W/2, a.H/2)
	p.Shapes = append(p.Shapes, Shape{Area: a, Radius: radius, Fill: fill, Stroke: stroke, Thickness: 1.2})
	return &p.Shapes[len(p.Shapes)-1]
}

// Line draws a line through some points.
func (p *Page) Line(c Colour, thickness float64, points ...Point) *Shape {
	p.Shapes = append(p.Shapes, Shape{Points: points, Fill: None, Stroke: c, Thickness: thickness})
	return &p.Shapes[len(p.Shapes)-1]
}

// Arrow draws a line with a head, and returns the line.
func (p *Page) Arrow(c Colour, thickness float64, from, to Point) *Shape {
	length := max(1, math.Hypot(to.X-from.X, to.Y-from.Y))
	dx, dy, head := (to.X-from.X)/length, (to.Y-from.Y)/length, 5+2*thickness
	base := Point{to.X - head*dx, to.Y - head*dy}
	side := Point{-dy * head / 2.6, dx * head / 2.6}
	p.Shapes = append(p.Shapes, Shape{
		Points: []Point{to, {base.X + side.X, base.Y + side.Y}, {base.X - side.X, base.Y - side.Y}},
		Fill:   c, Stroke: None,
	})
	return p.Line(c, thickness, from, base)
}

// Dot draws a disc.
func (p *Page) Dot(at Point, radius float64, c Colour) {
	p.Box(Area{at.X - radius, at.Y - radius, 2 * radius, 2 * radius}, radius, c, None)
}

// Cross draws the sign of a loss or a crash.
func (p *Page) Cross(at Point, radius float64) {
	p.Line(Bad, radius/2.4, Point{at.X - radius, at.Y - radius}, Point{at.X + radius, at.Y + radius})
	p.Line(Bad, radius/2.4, Point{at.X - radius, at.Y + radius}, Point{at.X + radius, at.Y - radius})
}

// SVG is the page with two pixels for a point.
func (p *Page) SVG() []byte {
	b := fmt.Appendf(nil, `<svg xmlns="http://www.w3.org/2000/svg" width="%.0f" height="%.0f" `+
		`viewBox="0 0 %.0f %.0f" font-family="DejaVu Sans Condensed, system-ui, sans-serif">`+"\n"+
		`<rect width="100%%" height="100%%" fill="#fff"/>`+"\n", 2*p.Width, 2*p.Height, p.Width, p.Height)
	for _, s := range p.Shapes {
		paint := fmt.Sprintf(`fill=%q stroke=%q stroke-width="%.1f"`, s.Fill.css(), s.Stroke.css(),
			s.Thickness)
		if s.Dashed {
			paint += ` stroke-dasharray="4 3"`
		}
		switch {
		case s.Text != "": // The length holds in any font.
			b = fmt.Appendf(b, `<text x="%.1f" y="%.1f" font-size="%.1f" font-weight="%s" fill="%s" `+
				`textLength="%.1f" lengthAdjust="spacingAndGlyphs">%s</text>`, s.X, s.Y, s.H,
				map[bool]string{false: "400", true: "700"}[s.Bold], s.Fill.css(), s.W,
				strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(s.Text))
		case s.Points != nil:
			b = append(b, `<polyline points="`...)
			for _, at := range s.Points {
				b = fmt.Appendf(b, "%.1f,%.1f ", at.X, at.Y)
			}
			b = fmt.Appendf(b, `" %s/>`, paint)
		default:
			b = fmt.Appendf(b, `<rect x="%.1f" y="%.1f" width="%.1f" height="%.1f" rx="%.1f" %s/>`,
				s.X, s.Y, s.W, s.H, s.Radius, paint)
		}
		b = append(b, '\n')
	}
	return append(b, "</svg>\n"...)
}
