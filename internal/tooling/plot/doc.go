// Package plot draws one picture of measurements, as SVG, PNG and PDF, and writes its values as CSV.
//
//	Implements   Picture: lines with markers, or grouped bars, over linear or logarithmic axes;
//	             Sheet: a grid of small timelines
//	Uses         gonum.org/v1/plot
//	Requests     Picture.CSV, Style.Save, Style.SaveSheet, Style.SaveScores
//	Indications  the bytes; a *PictureError that says which part of a picture cannot be drawn
//
// Properties:
//
//	L1 Determinism  the same picture gives the same bytes
//	L2 Spread       a point or bar shows its lowest and highest value, if these differ from it
//	L3 Legible      every series has a colour that the colour-blind tell apart, and a marker or a pattern
//	                that survives grey print; names stand beside the chart and never on it
//	L4 Whole        Save writes each file completely, or leaves it as it was
//
// A line chart. Its colours and strokes can show two dimensions at once:
//
//	p := plot.Picture{
//		Title:      "Throughput by messages in flight",
//		Conditions: "3 processes, 128 B, fsync on, median of 5 with the range",
//		X: plot.Axis{Label: "messages in flight", Log: true, Ticks: []float64{1, 64, 1024}},
//		Y: plot.Axis{Label: "messages/s", Log: true},
//		Lines: []plot.Line{
//			{Name: "fall+spring", Points: []plot.Point{{X: 1, Y: 3e3, Low: 2.9e3, High: 3.1e3}}},
//			{Name: "paxos", Dashed: true, Points: []plot.Point{plot.At(1, 2e3)}},
//		},
//	}
//	err := plot.Style{}.Save(dir, "throughput", p) // dir/throughput.svg, .png, .pdf, .csv and .txt
//
// For a paper, a Style has the width of a column and leaves the title to the caption, which is in the .txt:
//
//	err := plot.Style{Width: 3.3, NoTitle: true}.Save(dir, "throughput", p)
//
// Picture.Marks are events on the way, such as plot.Mark{Name: "p1 killed", X: 2.5}.
//
// Groups of bars:
//
//	p := plot.Picture{
//		Title:  "Messages/s, ours over each peer's",
//		Y:      plot.Axis{Label: "ratio"},
//		Groups: []string{"C = 1", "C = 64"},
//		Bars: []plot.Bars{
//			{Name: "etcd/raft", Values: []plot.Value{{Y: 1.3, Low: 1.2, High: 1.4}, {Y: 2.1}}},
//			{Name: "dragonboat", Values: []plot.Value{{Y: 3.3}, {Y: 3.9}}},
//		},
//	}
//
// Bars stand above the names of their groups, or lie beside them if the names are too long.
//
// Limits: 16 lines without a Tone, or 16 kinds of bars; values must be finite, and positive where an axis
// is logarithmic.
package plot
