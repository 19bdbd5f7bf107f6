package plot

import (
	"io"
	"sync"
	"time"

	"codeberg.org/go-pdf/fpdf"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgpdf"
)

// pdf writes the page with its fonts, as large as svg does.
func (p page) pdf(to io.Writer) error {
	undated()
	canvas := pdfCanvas{vgpdf.New(p.width, p.height)}
	p.draw(draw.New(canvas))
	_, err := canvas.WriteTo(to)
	return err
}

// undated makes the same bytes of the same picture. The library has settings for all documents only.
//
//nolint:gochecknoglobals // As those of the library.
var undated = sync.OnceFunc(func() {
	fpdf.SetDefaultCatalogSort(true)
	fpdf.SetDefaultCreationDate(time.Unix(0, 0).UTC())
	fpdf.SetDefaultModificationDate(time.Unix(0, 0).UTC())
})

// pdfCanvas writes text in the encoding of vgpdf's fonts, which vgpdf leaves to its caller.
type pdfCanvas struct{ *vgpdf.Canvas }

// FillString writes a question mark for each letter that the encoding does not have.
func (c pdfCanvas) FillString(f font.Face, at vg.Point, text string) {
	encoder := encoding.ReplaceUnsupported(charmap.Windows1252.NewEncoder())
	if encoded, err := encoder.String(text); err == nil {
		text = encoded
	}
	c.Canvas.FillString(f, at, text)
}
