package plot

import (
	"math"
	"strconv"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
)

// ticks puts labels where the axis wants them, or at round numbers.
func (a Axis) ticks(low, high float64) []plot.Tick {
	switch {
	case len(a.Ticks) > 1 || len(a.Ticks) == 1 && !a.Log: // One alone does not show a logarithmic scale.
		all := make([]plot.Tick, len(a.Ticks))
		for i, v := range a.Ticks {
			all[i] = plot.Tick{Value: v, Label: label(v)}
		}
		return all
	case a.Log:
		return logTicks(low, high)
	default:
		return linearTicks(low, high)
	}
}

// spaced hides labels that would touch others along an axis of some length, but not the last one.
func (a Axis) spaced(length vg.Length, style text.Style) plot.TickerFunc {
	return func(low, high float64) []plot.Tick {
		all := a.ticks(low, high)
		scale := plot.Normalizer(plot.LinearScale{})
		if a.Log {
			scale = plot.LogScale{}
		}
		const apart, hidden = 5, " "
		if !a.Log && len(a.Ticks) == 0 {
			return everyFew(all, length, style)
		}
		begin := vg.Length(math.Inf(1))
		for i := len(all) - 1; i >= 0; i-- {
			t := &all[i]
			if t.IsMinor() {
				continue
			}
			at, half := length*vg.Length(scale.Normalize(low, high, t.Value)), style.Width(t.Label)/2
			if at+half+apart > begin {
				t.Label = hidden
				continue
			}
			begin = at - half
		}
		return all
	}
}

// everyFew keeps the labels of every tick, or of every second or fifth one, so that they do not touch.
func everyFew(all []plot.Tick, length vg.Length, style text.Style) []plot.Tick {
	widest := vg.Length(0)
	for _, t := range all {
		widest = max(widest, style.Width(t.Label)+6)
	}
	for _, few := range []int{1, 2, 5} {
		if widest*vg.Length(len(all)) > length*vg.Length(few) && few < 5 {
			continue
		}
		for i := range all {
			if i%few != 0 {
				all[i].Label = " "
			}
		}
		break
	}
	return all
}

// linearTicks are at multiples of 1, 2 or 5 times a power of ten: four to ten of them.
func linearTicks(low, high float64) []plot.Tick {
	span := high - low
	step := math.Pow(10, math.Floor(math.Log10(span)))
	for _, divide := range []float64{1, 2, 5, 10} {
		if span/(step/divide) >= 4 {
			step /= divide
			break
		}
	}
	const slack = 1e-9 // Of what is computed.
	var all []plot.Tick
	for i := math.Ceil(low/step - slack); i*step <= high+step*slack; i++ {
		all = append(all, plot.Tick{Value: i * step, Label: labelLike(i*step, high)})
	}
	return all
}

// logTicks are at powers of ten; where there are few of these, at their double and fivefold too. At least
// two have a label.
func logTicks(low, high float64) []plot.Tick {
	few := math.Log10(high/low) < 2.5
	var all []plot.Tick
	labels := 0
	for power := math.Pow(10, math.Floor(math.Log10(low))); power <= high; power *= 10 {
		for digit := 1.0; digit < 10; digit++ {
			v := digit * power
			if v < low || v > high {
				continue
			}
			tick := plot.Tick{Value: v} // Without a label: a small one.
			if digit == 1 || few && (digit == 2 || digit == 5) {
				tick.Label = label(v)
				labels++
			}
			all = append(all, tick)
		}
	}
	if labels < 2 {
		return linearTicks(low, high)
	}
	return all
}

// label writes a number in few characters: 15000 is 15k.
func label(v float64) string { return labelLike(v, v) }

// labelLike writes a number in the unit that another one has, so that the labels of an axis have one.
func labelLike(v, other float64) string {
	size := math.Abs(other)
	switch {
	case v == 0:
		return "0"
	case size >= 1e9:
		return digits(v/1e9) + "G"
	case size >= 1e6:
		return digits(v/1e6) + "M"
	case size >= 1e4:
		return digits(v/1e3) + "k"
	default:
		return digits(v)
	}
}

func digits(v float64) string {
	s := strconv.FormatFloat(v, 'f', 6, 64)
	s = strings.TrimRight(strings.TrimRight(s, "0"), ".")
	if s == "-0" {
		return "0"
	}
	return s
}
