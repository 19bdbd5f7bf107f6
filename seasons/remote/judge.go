package remote

import (
	"fmt"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// The names of the properties.
const (
	ResponseOrder     = "RS1 Response order"
	ResponseAgreement = "RS2 Response agreement"
	Release           = "RS3 Release"
)

// responded is the fact that a learner sends a receipt. It has delivered all instances below next.
type responded struct {
	receipt tob.Receipt
	next    register.Instance
}

func (f responded) String() string {
	return fmt.Sprintf("responds(%v %v)", f.receipt.Client, f.receipt)
}
func (responded) Judge() process.Judge { return &responses{map[message]tob.Position{}} }

type message struct {
	client   tob.Client
	sequence uint64
}

// responses has the position that receipts have given to each message.
type responses struct{ positions map[message]tob.Position }

func (*responses) Checks(process.Fact) []string { return []string{ResponseOrder, ResponseAgreement} }

func (j *responses) See(p process.ID, fact process.Fact, fail func(property, format string, args ...any)) {
	f, _ := fact.(responded)
	r := f.receipt
	if r.Position.Instance >= f.next {
		fail(ResponseOrder, "%v responds for L%d, but has not delivered L%d", p, r.Position.Instance, f.next)
	}
	for m, at := (message{r.Client, r.First}), r.Position; m.sequence <= r.Last; m.sequence++ {
		if before, ok := j.positions[m]; ok && before != at {
			fail(ResponseAgreement, "%v responds that message %d of client %v is at %v, but an earlier "+
				"response said %v", p, m.sequence, m.client, at, before)
		}
		j.positions[m] = at
		at.Offset++
	}
}

// forgot is the fact that a process forgets the registers below an instance. A keeper does so when its
// checkpoint is durable. A remote process relies on the checkpoints of so many keepers.
type forgot struct {
	below    register.Instance
	reliesOn int
}

func (f forgot) String() string {
	if f.reliesOn == 0 {
		return fmt.Sprintf("checkpoints(below L%d)", f.below)
	}
	return fmt.Sprintf("releases(below L%d)", f.below)
}

func (forgot) Judge() process.Judge { return &releases{} }

// releases has the last checkpoint of each keeper, by ID.
type releases struct{ stable []register.Instance }

func (*releases) Checks(process.Fact) []string { return []string{Release} }

func (j *releases) See(p process.ID, fact process.Fact, fail func(property, format string, args ...any)) {
	f, _ := fact.(forgot)
	if f.reliesOn == 0 {
		for len(j.stable) <= int(p) {
			j.stable = append(j.stable, 0)
		}
		j.stable[p] = f.below
	}
	have := 0
	for _, stable := range j.stable {
		if stable >= f.below {
			have++
		}
	}
	if have < f.reliesOn {
		fail(Release, "%v forgets all below L%d, which %d keepers have durably: expected %d",
			p, f.below, have, f.reliesOn)
	}
}

// forgetting is consensus that shows each Forget to the witness.
type forgetting struct {
	consensus.Array
	witness  process.Witness
	reliesOn int
}

func (c forgetting) Forget(below register.Instance) {
	if below > 1 {
		c.witness.Note(forgot{below, c.reliesOn})
	}
	c.Array.Forget(below)
}
