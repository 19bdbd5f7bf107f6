package proven

import (
	"fmt"

	"paxon/process"
	"paxon/register"
)

// Agreement is the name of the property that the judge of Decides checks.
const Agreement = "BA Agreement"

// Decides is the fact that a process has learned a decision from the votes of a view.
type Decides struct {
	Instance register.Instance
	View     process.View
	Digest   Digest
}

// Opens is the fact that a process has the opening of a view, with so many forced values.
type Opens struct {
	View   process.View
	From   register.Instance
	Forced int
}

// Drops is the fact that a process drops its votes below an instance.
type Drops struct{ Below register.Instance }

// Convicts is the fact that a process has Evidence against a liar.
type Convicts struct {
	Liar     process.ID
	View     process.View
	Instance register.Instance
}

func (f Decides) String() string {
	return fmt.Sprintf("decides(L%d,%v,%v)", f.Instance, f.View, f.Digest)
}

func (f Opens) String() string {
	return fmt.Sprintf("opens(%v,L%d,%d forced)", f.View, f.From, f.Forced)
}
func (f Drops) String() string { return fmt.Sprintf("drops(below L%d)", f.Below) }
func (f Convicts) String() string {
	return fmt.Sprintf("convicts(%v,L%d,%v)", f.Liar, f.Instance, f.View)
}

// Judge implements process.Fact.
func (Decides) Judge() process.Judge { return decisions{} }

// Judge implements process.Fact.
func (Opens) Judge() process.Judge { return nil }

// Judge implements process.Fact. Only a host can judge this, because it knows the disks.
func (Drops) Judge() process.Judge { return nil }

// Judge implements process.Fact. Only a host can judge this, because it knows the liars.
func (Convicts) Judge() process.Judge { return nil }

// decisions has the decided value of each instance.
type decisions map[register.Instance]Digest

func (decisions) Checks(process.Fact) []string { return []string{Agreement} }

func (j decisions) See(p process.ID, f process.Fact, fail func(property, format string, args ...any)) {
	d, _ := f.(Decides)
	if before, decided := j[d.Instance]; decided && before != d.Digest {
		fail(Agreement, "L%d: %v decides %v in view %d, but %v was decided",
			d.Instance, p, d.Digest, d.View, before)
		return
	}
	j[d.Instance] = d.Digest
}
