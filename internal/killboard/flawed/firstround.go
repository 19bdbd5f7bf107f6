package flawed

import (
	"math"

	"paxon/consensus"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/firstround"
)

// ofFirstRound are flaws of the round without phase 1.
func ofFirstRound() []Composition {
	return []Composition{{
		Flaw: flaw("first-round-again", "the first proposer skips phase 1 after a crash, too", "trap Q12",
			safety()),
		Variant: misledOwner(seasons.Paxos(), func(h *seasons.Host, _ *register.Config) {
			h.Incarnation = 1
		}),
		Sound: "first-round", Seeds: 300,
	}, {
		Flaw: flaw("first-round-past-window", "the first proposer keeps round 0 where Fall gives it away", "",
			safety()),
		Variant: misledOwner(compose(fall.Season()), func(_ *seasons.Host, c *register.Config) {
			c.Window = math.MaxUint64
		}),
		Sound: "fall+first-round", Seeds: 500,
	}}
}

// misledOwner adds the season first-round to a variant. That season alone sees the change.
func misledOwner(v seasons.Variant, change func(h *seasons.Host, c *register.Config)) seasons.Variant {
	sound := v.Consensus
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		regular := sound(h, r, c)
		change(&h, &c)
		return firstround.New(h, regular, r, c)
	}
	return v
}
