// Picture draws the graphs of dashboard.json without Grafana, from the answers of a Prometheus. It leaves out
// the panels without data, and those with a single number.
//
//	go run ./deploy/monitoring/picture -last 3m < deploy/monitoring/dashboard.json > dashboard.png
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"time"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgimg"
)

// The layout, in points.
const (
	columns                 = 4
	panelWidth, panelHeight = 300, 190
	gap                     = 14
)

// panel is the part of a panel of Grafana that is drawn.
type panel struct {
	Type, Title string
	Targets     []struct{ Expr, LegendFormat string }
	FieldConfig struct {
		Defaults struct {
			Unit   string
			Custom struct{ LineInterpolation string }
		}
	}
}

func main() {
	s := source{end: time.Now()}
	flag.StringVar(&s.url, "prometheus", "http://127.0.0.1:9090", "`URL` of the Prometheus")
	flag.StringVar(&s.job, "job", "paxon", "job of the cluster")
	flag.DurationVar(&s.last, "last", 5*time.Minute, "how far the graphs reach back")
	flag.DurationVar(&s.scrapes, "scrapes", time.Second, "scrape interval of the job")
	flag.Parse()
	if err := run(s, os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "picture:", err)
		os.Exit(1)
	}
}

func run(s source, in io.Reader, out io.Writer) error {
	var dashboard struct{ Panels []panel }
	if err := json.NewDecoder(in).Decode(&dashboard); err != nil {
		return fmt.Errorf("standard input: %w: expected dashboard.json", err)
	}
	var graphs []*plot.Plot
	for _, p := range dashboard.Panels {
		if p.Type != "timeseries" {
			continue
		}
		all, err := s.seriesOf(p)
		if err != nil {
			return fmt.Errorf("panel %q: %w", p.Title, err)
		}
		if len(all) > 0 {
			graphs = append(graphs, graph(p, all, s.last))
		}
	}
	if len(graphs) == 0 {
		return fmt.Errorf("no data of the job %q in the last %v: check -job and -last", s.job, s.last)
	}
	tiles := draw.Tiles{
		Cols: columns, Rows: (len(graphs) + columns - 1) / columns,
		PadX: gap, PadY: gap, PadTop: gap, PadBottom: gap, PadLeft: gap, PadRight: gap,
	}
	image := vgimg.New(columns*panelWidth, vg.Length(tiles.Rows*panelHeight))
	for i, g := range graphs {
		g.Draw(tiles.At(draw.New(image), i%columns, i/columns))
	}
	_, err := vgimg.PngCanvas{Canvas: image}.WriteTo(out)
	return err
}
