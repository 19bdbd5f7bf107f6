package grid_test

import (
	"fmt"

	"paxon/internal/tooling/grid"
)

func ExampleNew() {
	t := grid.New("variant", "runs")
	t.Add("winter", 7)
	t.Rule()
	t.Add("fall", 12)
	t.Footer("all", 19)
	fmt.Println(t)
	// Output:
	// ┌─────────┬──────┐
	// │ VARIANT │ RUNS │
	// ├─────────┼──────┤
	// │ winter  │    7 │
	// ├─────────┼──────┤
	// │ fall    │   12 │
	// ├─────────┼──────┤
	// │ ALL     │   19 │
	// └─────────┴──────┘
}

func ExampleVerbatim() {
	t := grid.Verbatim("MiB", "notes", "module")
	t.Right(0)
	t.Wrap(8, 1)
	t.Break(6, 2)
	t.Add("5", "leader changed", "go.etcd.io")
	t.Add("1.5")
	fmt.Println(t)
	// Output:
	// ┌─────┬──────────┬────────┐
	// │ MiB │ notes    │ module │
	// ├─────┼──────────┼────────┤
	// │   5 │ leader   │ go.etc │
	// │     │ changed  │ d.io   │
	// │ 1.5 │          │        │
	// └─────┴──────────┴────────┘
}
