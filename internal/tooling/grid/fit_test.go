package grid_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/grid"
)

func ExampleTable_Fit() {
	t := grid.Verbatim("variant", "messages each", "p50", "sha-256", "verdict")
	t.Add("fall", 12, "5 (4 to 7) ms", strings.Repeat("ab", 32), "ok")
	t.Add("winter", 7, "1.5 (1 to 2)*", "", "FAILED")
	fmt.Println(t.Fit(36))
	// Output:
	// variant  messages   p50
	//              each
	// ───────────────────────
	// fall           12  5 ms
	// winter          7  1.5*
	//
	// variant  sha-256        verdict
	// ───────────────────────────────
	// fall     abababababab…  ok
	// winter                  FAILED
	//
	// the ranges of these values:
	// variant     p50
	// ───────────────
	// fall     4–7 ms
	// winter      1–2
}

// wide returns a table of over 200 columns, and its numbers.
func wide() (t *grid.Table, numbers []any) {
	number := func() any {
		numbers = append(numbers, 10_000+len(numbers))
		return numbers[len(numbers)-1]
	}
	t = grid.New("system", "load", "claim", "messages a second", "p50", "p99", "p99.9", "max", "runs")
	t.Keys(2)
	t.Wrap(44, 2)
	for _, system := range []string{"fall+spring", "etcd/raft (packed, keeps its log)"} {
		row := []any{system, "callers=512", fmt.Sprint("the rate grows with the load, up to ", number())}
		for range 5 {
			row = append(row, fmt.Sprintf("%d (%d to %d) µs", number(), number(), number()))
		}
		t.Add(append(row, number())...)
	}
	t.Footer("all", "", "", number())
	return t, numbers
}

func TestATableFitsEachWidthAndKeepsItsNumbers(t *testing.T) {
	table, numbers := wide()
	for width := 40; width < 260; width++ {
		shown := table.Fit(width)
		for line := range strings.SplitSeq(shown, "\n") {
			require.LessOrEqual(t, utf8.RuneCountInString(line), width, shown)
		}
		for _, number := range numbers {
			require.Equal(t, 1, strings.Count(shown, fmt.Sprint(number)), shown)
		}
	}
	require.NotEmpty(t, table.Fit(1))
}

func TestAPipeGetsTheBox(t *testing.T) {
	table, _ := wide()
	r, w, err := os.Pipe()
	require.NoError(t, err)
	defer r.Close()
	defer w.Close()
	require.Contains(t, table.For(w), "│ 10001 (10002 to 10003) µs │")
	require.Equal(t, table.String(), table.For(new(strings.Builder)))
}
