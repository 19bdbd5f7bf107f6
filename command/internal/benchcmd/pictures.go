package benchcmd

import (
	"io"
	"math"
	"os"
	"regexp"
	"strconv"
	"strings"

	"paxon/command/internal/cli"
	"paxon/internal/tooling/plot"
)

// PictureOptions are the flags of paxon bench that are about pictures.
type PictureOptions struct {
	Width   string // In inches.
	NoTitle bool
	style   plot.Style
}

// planPictures makes of the flags how pictures look.
func (o *Options) planPictures() error {
	if flag := o.firstOf("width", "no-title"); flag != "" && o.Plots == "" {
		return cli.Usagef("--%s without --plots: expected --plots DIR too, which draws pictures", flag)
	}
	o.style = plot.Style{NoTitle: o.NoTitle}
	if !o.given("width") {
		return nil
	}
	var err error
	o.style.Width, err = strconv.ParseFloat(strings.TrimSpace(strings.TrimSuffix(o.Width, "in")), 64)
	if err != nil || o.style.Width == 0 || o.style.Check() != nil {
		return cli.Usagef("--width %q: expected %g to %g inches, such as 3.3 for a column of a paper",
			o.Width, float64(plot.MinWidth), float64(plot.MaxWidth))
	}
	return nil
}

// warnIfWider tells of a picture that has grown beyond --width.
func (o *Options) warnIfWider(notes io.Writer, inches float64) {
	const rounding = 0.01
	if o.given("width") && inches > o.style.Width+rounding {
		cli.Say(notes, "%s: warning: --width %s: the picture is %.1f inches wide, because its columns "+
			"need that: let it span the page\n", o.Program.Name, o.Width, math.Ceil(10*inches)/10)
	}
}

// inchesOf is the width of a picture that was saved as SVG. It is 0 if the saving has failed.
func inchesOf(path string) float64 {
	const pointsPerInch = 72
	picture, _ := os.ReadFile(path)
	found := regexp.MustCompile(`<svg width="([0-9.]+)pt"`).FindSubmatch(picture)
	if found == nil {
		return 0
	}
	points, _ := strconv.ParseFloat(string(found[1]), 64)
	return points / pointsPerInch
}
