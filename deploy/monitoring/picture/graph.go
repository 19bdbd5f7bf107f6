package main

import (
	"fmt"
	"image/color"
	"math"
	"time"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// graph draws the series of a panel.
func graph(p panel, all []series, last time.Duration) *plot.Plot {
	g := plot.New()
	g.Title.Text = p.Title
	g.Title.TextStyle.Font.Variant = "Sans"
	for _, style := range []*draw.TextStyle{&g.X.Tick.Label, &g.Y.Tick.Label, &g.Legend.TextStyle} {
		style.Font.Variant, style.Font.Size = "Sans", 9
	}
	g.Legend.Top = true
	grid := plotter.NewGrid()
	grid.Vertical.Color, grid.Horizontal.Color = color.Gray{Y: 230}, color.Gray{Y: 230}
	g.Add(grid)
	steps := p.FieldConfig.Defaults.Custom.LineInterpolation == "stepAfter"
	for i, s := range all {
		// Earlier lines are wider, so that they show below equal ones.
		line := plotter.Line{Color: colorOf(i), Width: max(3-vg.Length(i), 1)}
		if steps {
			line.StepStyle = plotter.PostStep
		}
		g.Legend.Add(s.name, new(line))
		for _, line.XYs = range s.runs {
			g.Add(new(line))
		}
	}
	highest := g.Y.Max
	if highest <= 0 {
		highest = 1
	}
	g.X.Min, g.X.Max, g.Y.Min = 0, last.Seconds(), 0
	g.Y.Max = highest * (1.1 + 0.12*float64(len(all))) // The legend is above the lines.
	g.X.Tick.Marker = ticks(func(x float64) string { return fmt.Sprint(x, " s") })
	g.Y.Tick.Marker = ticks(func(y float64) string {
		if steps && (y != math.Trunc(y) || y > highest) {
			return ""
		}
		return label(y, p.FieldConfig.Defaults.Unit)
	})
	return g
}

// colorOf returns the color of the i-th series. The colors differ for color-blind readers too.
func colorOf(i int) color.Color {
	palette := []color.RGBA{
		{86, 180, 233, 255},
		{230, 159, 0, 255},
		{0, 0, 0, 255},
		{204, 121, 167, 255},
		{0, 158, 115, 255},
		{213, 94, 0, 255},
		{0, 114, 178, 255},
	}
	return palette[i%len(palette)]
}

// ticks are at the multiples of 1, 2 or 5 times a power of ten.
func ticks(label func(float64) string) plot.TickerFunc {
	return func(_, highest float64) (all []plot.Tick) {
		step := math.Pow(10, math.Floor(math.Log10(highest))-1)
		for i := 0; highest/step > 6; i++ {
			step *= []float64{2, 2.5, 2}[i%3]
		}
		for i := 0.0; i*step <= highest; i++ {
			all = append(all, plot.Tick{Value: i * step, Label: label(i * step)})
		}
		return all
	}
}

// label writes a value in a unit of Grafana.
func label(value float64, unit string) string {
	if unit == "s" {
		return time.Duration(value * float64(time.Second)).Round(time.Microsecond).String()
	}
	prefixes := []string{"", "k", "M", "G", "T"}
	for ; value >= 1000 && len(prefixes) > 1; prefixes = prefixes[1:] {
		value /= 1000
	}
	if unit == "bytes" {
		return fmt.Sprintf("%.3g %sB", value, prefixes[0])
	}
	return fmt.Sprintf("%.3g%s", value, prefixes[0])
}
