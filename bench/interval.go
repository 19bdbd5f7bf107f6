package bench

import (
	"fmt"
	"math"
	"slices"
)

// Interval is an estimate of the ratio of two systems, from ratios that were measured in several rounds. With
// Level, such as 0.95, the true ratio is from Low to High.
type Interval struct {
	Estimate float64 `json:"estimate"`
	Low      float64 `json:"low"`
	High     float64 `json:"high"`
	// Level is 0 if there are too few rounds. Then Low and High are the least and the greatest ratio.
	Level float64 `json:"level"`
}

// level is the least that Interval.Level is, unless it is 0. It takes six rounds.
const level = 0.95

// IntervalOf returns the Hodges–Lehmann estimate of one or more positive ratios, with its exact interval by
// the Wilcoxon signed-rank distribution. It assumes nothing but that deviations up and down are as probable.
func IntervalOf(ratios []float64) Interval {
	var averages []float64 // Of all pairs, and each with itself, as logarithms.
	for i, a := range ratios {
		for _, b := range ratios[i:] {
			averages = append(averages, (math.Log(a)+math.Log(b))/2)
		}
	}
	slices.Sort(averages)
	n := len(averages)
	found := Interval{Estimate: math.Exp((averages[(n-1)/2] + averages[n/2]) / 2)}
	cut, missed := signedRankCut(len(ratios))
	if cut < 0 {
		s := SpreadOf(ratios)
		found.Low, found.High = s.Min, s.Max
		return found
	}
	found.Low, found.High, found.Level = math.Exp(averages[cut]), math.Exp(averages[n-1-cut]), 1-2*missed
	return found
}

// signedRankCut returns how many averages to leave out at each end, or −1 if there are too few ratios, and
// how probable it is that the true one is beyond such an end.
func signedRankCut(n int) (cut int, missed float64) {
	// For each sum of ranks: the share of all choices of positive deviations whose ranks have this sum.
	ways := make([]float64, n*(n+1)/2+1)
	ways[0] = 1
	for rank := 1; rank <= n; rank++ {
		for sum := len(ways) - 1; sum >= 0; sum-- {
			ways[sum] /= 2
			if sum >= rank {
				ways[sum] += ways[sum-rank] / 2
			}
		}
	}
	cut = -1
	for next := ways[0]; next <= (1-level)/2; next += ways[cut+1] {
		cut, missed = cut+1, next
	}
	return cut, missed
}

// Differs reports whether the ratio differs from 1 beyond chance. With too few rounds it never does.
func (i Interval) Differs() bool { return i.Level > 0 && (i.Low > 1 || i.High < 1) }

// String returns the estimate and the interval. A star says that they show no difference beyond chance, or
// that the rounds are too few.
func (i Interval) String() string {
	text := fmt.Sprintf("%.2f (%.2f to %.2f)", i.Estimate, i.Low, i.High)
	if !i.Differs() {
		text += "*"
	}
	return text
}
