package slide_test

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
	"paxon/internal/tooling/slide"
)

func TestALongWordMakesFewShapes(t *testing.T) {
	var p slide.Page
	p.Paragraph(slide.Area{W: 800, H: 100}, slide.Style{Size: 20}, strings.Repeat("X-", 500_000))
	require.Less(t, len(p.Shapes), 20_000)
	require.Contains(t, p.Shapes[len(p.Shapes)-1].Text, "...")
}

func TestTextStaysText(t *testing.T) {
	const value = `<svg onload="a&b">` + "\x00"
	s := scene.Still{Title: value, Text: value, Scene: scene.Scene{
		Nodes: []scene.Actor{{Name: "p1", Facts: []scene.Fact{{Values: []string{value}}}}},
	}}
	var text strings.Builder
	for d := xml.NewDecoder(bytes.NewReader(slide.Of(s).SVG())); ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		if data, is := token.(xml.CharData); is {
			text.Write(data)
		}
	}
	require.Equal(t, 3, strings.Count(text.String(), `<svg onload="a&b">`))
}

func TestAParagraphKeepsToItsArea(t *testing.T) {
	var p slide.Page
	area := slide.Area{X: 10, Y: 10, W: 200, H: 60}
	bottom := p.Paragraph(area, slide.Style{Size: 20}, strings.Repeat("p1 *adopts* X, and `writes` it. ", 4))
	require.LessOrEqual(t, bottom, area.Y+area.H)
	tokens := 0
	for _, s := range p.Shapes {
		require.LessOrEqual(t, s.X+s.W, area.X+area.W+0.01)
		require.NotContains(t, s.Text, "*")
		if s.Fill == slide.ColourOf("X") {
			tokens++
		}
	}
	require.Equal(t, 4, tokens)
}

func TestTheColoursAreThoseOfThePage(t *testing.T) {
	css, err := os.ReadFile("../../../teach/page/src/base.css")
	require.NoError(t, err)
	for name, c := range map[string]slide.Colour{
		"ink": slide.Ink, "muted": slide.Muted, "rule": slide.Rule, "panel": slide.Panel,
		"accent": slide.Accent, "good": slide.Good, "bad": slide.Bad,
		"value-0": slide.ColourOf("X"), "value-1": slide.ColourOf("Y"),
		"value-2": slide.ColourOf("Z"), "value-3": slide.ColourOf("W"),
	} {
		require.Contains(t, string(css), fmt.Sprintf("--%s: light-dark(#%06x,", name, int32(c)))
	}
}

func TestSignsWithoutAPartnerAreText(t *testing.T) {
	var p slide.Page
	p.Write(slide.Point{}, slide.Style{Size: 20}, slide.Words("2 * f + 1, `a*b*c` and a `"))
	require.Len(t, p.Shapes, 1)
	require.Equal(t, "2 * f + 1, a*b*c and a `", p.Shapes[0].Text)
}
