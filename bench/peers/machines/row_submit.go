package machines

import (
	"context"
	"fmt"

	"paxon/bench"
)

// The systems of the row submit.
const (
	counting = "machine.Submit"
	oneByOne = "node.Submit"
	together = "node.SubmitAll" // The Paxon of package bench.
)

func inFlight() []int { return []int{64, 1024, 8192} }

// submit is the row of commands a second.
func (p Plan) submit() row {
	systems := []string{counting, oneByOne, together}
	return row{"submit", p.Repeat, inFlight(), systems, measureSubmit, submitTable}
}

func measureSubmit(ctx context.Context, t trial, outstanding int) error {
	system := prefix + t.system
	if t.system == together {
		system = ""
	}
	r, err := bench.Measure(ctx, t.config(system, outstanding), t.name(fmt.Sprint("c", outstanding)))
	t.note(outstanding, "rate", r.PerSecond)
	return err
}

func submitTable(f figures) string {
	table := head("Commands a second",
		fmt.Sprintf("in flight | %#q | %#q | ratio | %#q | ratio", counting, oneByOne, together))
	for _, n := range inFlight() {
		commands := f.of(counting, n, "rate")
		singly, atOnce := f.of(oneByOne, n, "rate"), f.of(together, n, "rate")
		table.line(n, commands, singly, commands.over(singly), atOnce, commands.over(atOnce))
	}
	return table.String()
}
