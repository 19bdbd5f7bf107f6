package teach_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// BenchmarkView makes and encodes the view of a busy run, as the page does for each step.
func BenchmarkView(b *testing.B) {
	busy := []byte("run=fall+spring&level=all&do=elect,r1,b1")
	for n := range 400 {
		busy = fmt.Appendf(busy, ";broadcast,t%dms,r1,p%d,vm%d", 5*n, 1+n%3, n)
	}
	for _, event := range []int{500, 10_000} {
		b.Run(fmt.Sprint(event), func(b *testing.B) {
			var d teach.Desk
			link := fmt.Sprintf("%s&at=%d", busy, event)
			require.Empty(b, d.Handle(teach.Request{Op: "load", Text: link}).Notice)
			var data []byte
			for b.Loop() {
				data, _ = json.Marshal(d.Handle(teach.Request{Op: "seek", Number: event}))
			}
			b.ReportMetric(float64(len(data)), "B/view")
		})
	}
}
