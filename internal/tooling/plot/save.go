package plot

import (
	"bytes"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgimg"
	"gonum.org/v1/plot/vg/vgsvg"

	"paxon/internal/tooling/output"
)

// Style says how pictures are drawn. The zero Style is for a screen: 800 pixels wide, with a title.
type Style struct {
	// Width is that of the picture in inches, from MinWidth to MaxWidth. 0 means 800 pixels of a screen.
	// A column of a paper has about 3.3 inches. Letters have the same size at every width.
	Width float64
	// NoTitle leaves out the title and the conditions. NAME.txt has both for the caption.
	NoTitle bool
}

// Limits of Style.Width, in inches.
const (
	MinWidth = 2.5
	MaxWidth = 20
)

// WidthError reports a width that no picture can have.
type WidthError struct{ Width float64 }

// Error says what is expected.
func (e *WidthError) Error() string {
	return fmt.Sprintf("width %g: expected %g to %g inches, for example 3.3 for a column of a paper",
		e.Width, float64(MinWidth), float64(MaxWidth))
}

// Check returns a *WidthError if no picture can have the width.
func (s Style) Check() error {
	if s.Width != 0 && !(s.Width >= MinWidth && s.Width <= MaxWidth) {
		return &WidthError{s.Width}
	}
	return nil
}

// Save writes files into an existing directory: name.svg, name.png and name.pdf with the picture, name.csv
// with its values, and name.txt with its title and conditions. It replaces files of these names atomically.
func (s Style) Save(dir, name string, p Picture) error {
	l, err := s.lay(p)
	if err != nil {
		return err
	}
	return page{l.width, l.height, l.draw}.save(dir, name, p.CSV, p.caption)
}

// page is a picture or a sheet that is laid out.
type page struct {
	width, height vg.Length
	draw          func(draw.Canvas)
}

func (p page) save(dir, name string, values, caption func(io.Writer) error) error {
	for _, format := range []struct {
		ending string
		write  func(io.Writer) error
	}{{".svg", p.svg}, {".png", p.png}, {".pdf", p.pdf}, {".csv", values}, {".txt", caption}} {
		path := filepath.Join(dir, name+format.ending)
		if err := output.Write(path, output.Public, format.write); err != nil {
			return err
		}
	}
	return nil
}

func (p page) svg(to io.Writer) error {
	canvas := &svgCanvas{Canvas: vgsvg.New(p.width, p.height)}
	p.draw(draw.New(canvas))
	var all bytes.Buffer
	if _, err := canvas.WriteTo(&all); err != nil {
		return err
	}
	// A viewer may lack the font. It then takes another, and fits each text into the same width.
	const family = "font-family:Liberation Sans"
	svg := strings.ReplaceAll(all.String(), family, family+",Arial,Helvetica,sans-serif")
	parts := strings.SplitAfter(svg, "<text ")
	for i, width := range canvas.widths {
		parts[i] += fmt.Sprintf(`textLength="%.2f" lengthAdjust="spacingAndGlyphs" `, width)
	}
	_, err := io.WriteString(to, strings.Join(parts, ""))
	return err
}

// svgCanvas keeps the width of each text.
type svgCanvas struct {
	*vgsvg.Canvas
	widths []vg.Length
}

// FillString writes one text element.
func (c *svgCanvas) FillString(f font.Face, at vg.Point, text string) {
	c.widths = append(c.widths, f.Width(text))
	c.Canvas.FillString(f, at, text)
}

// png writes the page with twice the pixels at which it is shown, so that it is sharp.
func (p page) png(to io.Writer) error {
	// Small pictures have as many pixels as large ones, because a printer has more to the inch.
	const pixels, least = 1600, 192
	dpi := max(least, int(pixels/(p.width/vg.Inch)+0.5))
	canvas := vgimg.PngCanvas{Canvas: vgimg.NewWith(vgimg.UseWH(p.width, p.height), vgimg.UseDPI(dpi))}
	p.draw(draw.New(canvas))
	_, err := canvas.WriteTo(to)
	return err
}
