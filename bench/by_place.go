package bench

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"paxon/internal/text"
	"paxon/internal/tooling/output"
	"paxon/process"
)

// Kind says what a latency lasts until.
type Kind string

// The kinds of latency.
const (
	Delivered Kind = "delivered" // A write is delivered at its process.
	// Stable is for a variant with a partial order: at its process, the order of a write among those that
	// conflict with it is fixed.
	Stable Kind = "stable"
	Read   Kind = "read" // A read returns.
)

func kinds() []Kind { return []Kind{Stable, Delivered, Read} }

// kindOf is that of an answer.
func kindOf(read bool) Kind {
	if read {
		return Read
	}
	return Delivered
}

// AllPlaces is the Place of the latencies of all places together.
const AllPlaces = "all places"

// PlaceLatency has the latencies of one kind at one place, in seconds.
type PlaceLatency struct {
	Place string  `json:"place"`
	Kind  Kind    `json:"until"`
	Count int64   `json:"messages"`
	Mean  float64 `json:"meanSeconds"`
	P50   float64 `json:"p50Seconds"`
	P99   float64 `json:"p99Seconds"`
}

// placer returns what names the place of each load of a setting, or nil if it gets no results by place.
func (r *run) placer(s Setting) func(process.ID) string {
	spread := len(r.Places) > 0 && (s.At == AtAll || s.At == AtOthers)
	if s.Fault == "" && (spread || s.own() || r.variant(s).Preordered) {
		return r.placeOfLoad
	}
	return nil
}

// byPlace adds up the loads of each place. It leaves out what has no latency.
func byPlace(loads []loadResult, placeOf func(process.ID) string) (all []PlaceLatency, err error) {
	var places []string
	slices.SortFunc(loads, func(a, b loadResult) int { return cmp.Compare(a.At, b.At) })
	for _, l := range loads {
		places = appendNew(places, placeOf(l.At))
	}
	h := NewHistogram()
	for _, place := range append(places, AllPlaces) {
		for _, kind := range kinds() {
			h.Reset()
			for _, l := range loads {
				if place != AllPlaces && place != placeOf(l.At) {
					continue
				}
				if err := UnpackHistogram(h, l.latencies(kind)); err != nil {
					return nil, err
				}
			}
			if n := h.TotalCount(); n > 0 {
				all = append(all, PlaceLatency{
					place, kind, n, h.Mean() / 1e9, Quantile(h, 50), Quantile(h, 99),
				})
			}
		}
	}
	return all, nil
}

func appendNew[T comparable](all []T, one T) []T {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}

// medianByPlace has the median of each figure, over the repetitions that have it.
func medianByPlace(repetitions []Repetition) (medians []PlaceLatency) {
	same := map[PlaceLatency][]PlaceLatency{} // By place and kind.
	for _, r := range repetitions {
		for _, l := range cmp.Or(r.Detail, &Detail{}).ByPlace {
			name := PlaceLatency{Place: l.Place, Kind: l.Kind}
			medians, same[name] = appendNew(medians, name), append(same[name], l)
		}
	}
	for i, name := range medians {
		var counts, means, p50s, p99s []float64
		for _, l := range same[name] {
			counts, means = append(counts, float64(l.Count)), append(means, l.Mean)
			p50s, p99s = append(p50s, l.P50), append(p99s, l.P99)
		}
		m := &medians[i]
		m.Count, m.Mean = int64(SpreadOf(counts).Median), SpreadOf(means).Median
		m.P50, m.P99 = SpreadOf(p50s).Median, SpreadOf(p99s).Median
	}
	return medians
}

// latencyAt finds the latencies of a kind at a place. Their Count is 0 if there are none.
func (p Point) latencyAt(place string, kind Kind) PlaceLatency {
	for _, l := range p.ByPlace {
		if l.Place == place && l.Kind == kind {
			return l
		}
	}
	return PlaceLatency{}
}

// placeNames lists the places that have latencies. AllPlaces follows if there are several.
func (r Report) placeNames() (names []string) {
	for _, p := range r.Points {
		for _, l := range p.ByPlace {
			if l.Place != AllPlaces {
				names = appendNew(names, l.Place)
			}
		}
	}
	if len(names) > 1 {
		names = append(names, AllPlaces)
	}
	return names
}

// placesTable has a column for each place, and a row for each kind of latency of each point. It is empty if
// no point has results by place.
func (r Report) placesTable(width int) string {
	places := r.placeNames()
	varying, _ := r.dimensions()
	t := varying.table(1, append([]string{"until"}, places...)...)
	ms := func(seconds float64) string { return number(1e3*seconds, 3) }
	for _, p := range r.Points {
		for _, kind := range kindsOf(p) {
			row := []any{string(kind)}
			for _, place := range places {
				cell := ""
				if l := p.latencyAt(place, kind); l.Count > 0 {
					cell = fmt.Sprintf("%s / %s / %s", ms(l.Mean), ms(l.P50), ms(l.P99))
				}
				row = append(row, cell)
			}
			t.add(p.Setting, row...)
		}
	}
	return t.text(r.labelled("latency by place, in ms: mean / median / p99\n"), width)
}

// labelled says in the name of a figure if it is simulated.
func (r Report) labelled(figure string) string {
	if r.simulated {
		return "simulated " + figure
	}
	return figure
}

// savePlaces writes places.csv, with a row for each kind of latency at each place, if there are any.
func (r Report) savePlaces(dir string) error {
	varying, _ := r.dimensions()
	rows := [][]string{append(varying.names(), "place", "until", "messages",
		r.labelled("mean, ms"), r.labelled("median, ms"), r.labelled("p99, ms"))}
	ms := func(seconds float64) string { return fmt.Sprintf("%.6g", 1e3*seconds) }
	for _, p := range r.Points {
		for _, l := range p.ByPlace {
			row := append(varying.values(p.Setting), l.Place, string(l.Kind))
			for i, name := range row {
				row[i] = text.Inert(name)
			}
			rows = append(rows, append(row, fmt.Sprint(l.Count), ms(l.Mean), ms(l.P50), ms(l.P99)))
		}
	}
	return saveRows(dir, "places.csv", rows)
}

// saveRows writes a CSV file, unless it has nothing but its header.
func saveRows(dir, name string, rows [][]string) error {
	if len(rows) == 1 {
		return nil
	}
	return output.Write(filepath.Join(dir, name), output.Public, func(w io.Writer) error {
		return csv.NewWriter(w).WriteAll(rows)
	})
}
