package mencius

import (
	"fmt"

	"paxon/process"
	"paxon/register"
)

// OneUse is the name of a property: see the package comment.
const OneUse = "ME1 One use"

// uses is the fact that an owner suggests in its instances of a range, or skips them.
type uses struct{ from, below register.Instance }

func (f uses) String() string     { return fmt.Sprintf("uses(L%d,below=L%d)", f.from, f.below) }
func (uses) Judge() process.Judge { return used{} }

// used judges ME1. An owner uses its instances in ascending order, so the end of its last range is enough.
type used map[process.ID]register.Instance

func (used) Checks(process.Fact) []string { return []string{OneUse} }

func (j used) See(p process.ID, seen process.Fact, fail func(property, format string, args ...any)) {
	f, _ := seen.(uses)
	if f.from < j[p] {
		fail(OneUse, "%v uses L%d, but it has used its instances below L%d already", p, f.from, j[p])
	}
	j[p] = f.below
}
