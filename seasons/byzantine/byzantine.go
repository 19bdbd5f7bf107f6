package byzantine

import (
	"errors"
	"fmt"
	"slices"

	"paxon/omega/views"
	"paxon/process"
	"paxon/register/proven"
	"paxon/seasons"
)

// Leaderless is the parameter of the season for proven.Leaderless.
const Leaderless = "leaderless"

// Season takes three steps, or two with the season fall.
func Season() seasons.Season { return With(Changes{}) }

// Parse is the season for the text behind "=" in its name: empty, or Leaderless.
func Parse(parameters string) (seasons.Season, error) {
	if parameters != "" && parameters != Leaderless {
		return seasons.Season{}, fmt.Errorf("byzantine=%s: expected byzantine or byzantine=%s", parameters,
			Leaderless)
	}
	return With(Changes{Leaderless: parameters == Leaderless}), nil
}

// Changes adapt the season, for variants of your own. Each function may be nil. It gets the configuration of
// a part before the part is made.
type Changes struct {
	Leaderless bool
	Registers  func(h seasons.Host, c *proven.Config)
	Views      func(h seasons.Host, c *views.Config)
}

// With is the season with changes.
func With(c Changes) seasons.Season {
	s := seasons.Season{
		Name: "byzantine", Registers: true, Contradicts: contradictions(),
		Assumes: "stable storage, keys, and that at most f of 3f + 1 processes lie; of 5f − 1 with fall",
		Takes: []seasons.Claim{
			seasons.Acceptors, seasons.MajorityQuorums, seasons.Sequencing,
			seasons.LowestRound.Part("in a view"),
		},
		Needs: []seasons.Claim{
			seasons.StableStorage, seasons.WholeValues, seasons.AskingAll, seasons.FixedAcceptors,
		},
		Departs: "the acceptors of byzantine check signatures and proofs, and follow the leader of a view",
		Apply:   c.apply, Finish: c.finish, Fits: c.fits,
	}
	if c.Leaderless {
		s.Parameters = Leaderless
	}
	return s
}

// steps is the way to a decision. Fall asks for the fast one.
func (c Changes) steps(permission bool) proven.Steps {
	switch {
	case c.Leaderless:
		return proven.Leaderless
	case permission:
		return proven.TwoSteps
	}
	return proven.ThreeSteps
}

func (c Changes) apply(v seasons.Variant) seasons.Variant {
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[proven.Message]{
		Name: "byzantine", Messages: proven.Messages(), Records: records(), New: newParts,
	})
	v.Properties = append(slices.Clip(v.Properties), proven.Agreement)
	v.Relaxes = append(slices.Clip(v.Relaxes), seasons.ManyCopies) // No single peer is believed.
	if !c.Leaderless {
		v.Rare = append(slices.Clip(v.Rare), "retry without the leader")
	}
	v = v.Replacing(v.Registers, v.Omega)
	v.Registers, v.Omega, v.Broadcast = c.registers, c.views, wary(v.Broadcast)
	v.Asymmetric, v.Entangled = true, true
	return v
}

func (c Changes) finish(v seasons.Variant) seasons.Variant {
	v.Liars = c.steps(v.Permission).Liars
	v.Faulty = v.Liars
	return v
}

func (c Changes) fits(v seasons.Variant, processes int) error {
	if c.Leaderless && !v.Permission {
		return errors.New("byzantine=leaderless takes two message delays: expected byzantine=leaderless+fall")
	}
	least := processes
	for v.Liars(least) < 1 {
		least++
	}
	switch {
	case least > processes:
		return fmt.Errorf("%d processes of %s tolerate no liar: expected at least %d",
			processes, v.Name, least)
	case processes >= int(process.FirstClientKey):
		return fmt.Errorf("%d processes: expected less than %d, where the keys of clients begin", processes,
			process.FirstClientKey)
	}
	return nil
}

func contradictions() map[string]string {
	const (
		rounds  = "callers do not choose rounds here, because a liar would outbid all of them"
		quorums = "any two quorums must share a correct process, so each has n − f processes"
		votes   = "every process already learns from the votes, which name their value by a digest"
	)
	return map[string]string{
		"winter": "a process without stable storage may vote twice after a restart, and so count as a liar",
		"summer": "a disk checks no signature and no proof, so a liar could write any value to it",
		"spring": "spring elects a leader by what the others claim, and a liar claims anything",
		"lease":  "a liar keeps no promise about time, and may answer reads with any value",
		"roles":  "a process without a history would have to believe a single learner",
		"multi":  "one change of views already reads all instances",

		"first-round": rounds, "fast": rounds, "generalized": rounds, "vertical": rounds,
		"quorums": quorums, "thrifty": quorums, "cheap": quorums,
		"votes": votes, "two-votes": votes, "told": votes, "hash": votes,
	}
}
