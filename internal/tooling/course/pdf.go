package course

import (
	"bytes"
	"time"

	"codeberg.org/go-fonts/dejavu/dejavusanscondensed"
	"codeberg.org/go-fonts/dejavu/dejavusanscondensedbold"
	"codeberg.org/go-pdf/fpdf"

	"paxon/internal/tooling/slide"
)

const (
	font   = "DejaVu"
	credit = "Paxon. The DejaVu fonts are © 2003 Bitstream, Inc. and © 2006 Tavmjong Bah: " +
		"https://dejavu-fonts.github.io/License.html"
)

// pdf writes the slides with their fonts. The same slides give the same bytes.
func pdf(title string, pages []page) ([]byte, error) {
	f := fpdf.NewCustom(&fpdf.InitType{UnitStr: "pt", Size: fpdf.SizeType{Wd: slide.Width, Ht: slide.Height}})
	f.SetCatalogSort(true)
	f.SetCreationDate(time.Unix(0, 0).UTC())
	f.SetModificationDate(time.Unix(0, 0).UTC())
	f.SetTitle(slide.Printable(title), true)
	f.SetCreator(credit, true)
	f.SetLang("en")
	f.SetAutoPageBreak(false, 0)
	f.AddUTF8FontFromBytes(font, "", bytes.Clone(dejavusanscondensed.TTF)) // The library writes into them.
	f.AddUTF8FontFromBytes(font, "B", bytes.Clone(dejavusanscondensedbold.TTF))
	f.SetFont(font, "", 1) // It decides how bookmarks are encoded.
	for _, p := range pages {
		f.AddPage()
		if p.bookmark != "" {
			f.Bookmark(slide.Printable(p.bookmark), 0, 0)
		}
		for _, s := range p.Shapes {
			if s.Text != "" {
				write(f, s)
			} else {
				paint(f, s)
			}
		}
	}
	var out bytes.Buffer
	err := f.Output(&out)
	return out.Bytes(), err
}

func write(f *fpdf.Fpdf, s slide.Shape) {
	style := ""
	if s.Bold {
		style = "B"
	}
	f.SetFont(font, style, s.H)
	f.SetTextColor(s.Fill.RGB())
	f.Text(s.X, s.Y, s.Text)
	if s.Link != "" {
		f.LinkString(s.X, s.Y-s.H, s.W, 1.3*s.H, s.Link)
	}
}

func paint(f *fpdf.Fpdf, s slide.Shape) {
	style := ""
	if s.Fill != slide.None {
		style += "F"
		f.SetFillColor(s.Fill.RGB())
	}
	if s.Stroke != slide.None {
		style += "D"
		f.SetDrawColor(s.Stroke.RGB())
		f.SetLineWidth(s.Thickness)
	}
	if s.Dashed {
		f.SetDashPattern([]float64{4, 3}, 0)
		defer f.SetDashPattern(nil, 0)
	}
	if s.Points == nil {
		f.RoundedRect(s.X, s.Y, s.W, s.H, s.Radius, "1234", style)
		return
	}
	for n, at := range s.Points {
		if n == 0 {
			f.MoveTo(at.X, at.Y)
		} else {
			f.LineTo(at.X, at.Y)
		}
	}
	f.DrawPath(style)
}
