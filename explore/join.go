package explore

import (
	"fmt"

	"paxon/internal/steward"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// Numbered is the property that no two newcomers get one number, and no newcomer gets two.
const Numbered = "ST5 Numbered"

// Join is the model of newcomers that ask for their numbers at the same time. Newcomer a asks p1, which
// leads. Newcomer b asks p2, and then a asks there again, as after a lost answer. A promotion is the step of
// Edit, so it is left out here. Members and NewWindow of the bounds are not used.
func Join(v seasons.Variant, b EditBounds) Model {
	v = steward.With(v)
	m := Edit(v, b)
	m.Build = func(h *Host) Part { return b.buildJoin(h, v) }
	m.Calls[0][0] = Call{"lead, and admit a", func(h *Host) {
		h.leader = h.self
		h.trace.lead(h)
		admit(h, "a")
	}}
	m.Calls[1] = append(m.Calls[1],
		Call{"admit b", func(h *Host) { admit(h, "b") }}, Call{"admit a", func(h *Host) { admit(h, "a") }})
	m.Sometimes = []Mark{{"a second newcomer gets a number", func(o sim.Observation, _ bool) bool {
		noted, _ := o.Of.(sim.Noted)
		t, is := noted.Fact.(ticket)
		return is && int(t.Process) == b.Founders+2
	}}}
	return m
}

func (b EditBounds) buildJoin(h *Host, v seasons.Variant) Part {
	host := b.hostOf(h, v)
	host.Configurations.Subscribe(func() {
		for _, home := range host.Configurations.Latest().Homes {
			if home.Label.Claim != "" {
				host.Witness.Note(ticket{home.Label.Claim, home.Process})
			}
		}
	})
	part := broadcasterOn(h, host, sim.WatchMembers(v, h.Observe), b.limits())
	part.steward = steward.Of(host)
	return part
}

// admit is one attempt of node.Node.Admit.
func admit(h *Host, claim string) {
	a := h.part.(*broadcaster) //nolint:forcetypeassert // Built so.
	if steward.Claimed(a.tob.Configurations.Latest(), claim) != 0 {
		return
	}
	applicant := steward.Applicant{Label: tob.Label{Claim: claim, Wish: tob.WishMember}}
	if e, err := a.steward.Admission(applicant, nil); err == nil {
		a.tob.Edit(e, func(tob.Configuration, error) {})
	}
}

// ticket is the fact that a member would answer a claim with a number.
type ticket struct {
	Claim   string
	Process process.ID
}

func (t ticket) String() string { return fmt.Sprintf("gives %s the number %d", t.Claim, t.Process) }

func (ticket) Judge() process.Judge {
	return &tickets{map[string]process.ID{}, map[process.ID]string{}}
}

// tickets is the judge of Numbered.
type tickets struct {
	numbers map[string]process.ID
	claims  map[process.ID]string
}

func (j *tickets) See(p process.ID, f process.Fact, fail func(property, format string, args ...any)) {
	t, _ := f.(ticket)
	if number, given := j.numbers[t.Claim]; given && number != t.Process {
		fail(Numbered, "%v %v, but that newcomer has got %d", p, t, number)
	}
	if claim, taken := j.claims[t.Process]; taken && claim != t.Claim {
		fail(Numbered, "%v %v, but %s has got that number", p, t, claim)
	}
	j.numbers[t.Claim], j.claims[t.Process] = t.Process, t.Claim
}
