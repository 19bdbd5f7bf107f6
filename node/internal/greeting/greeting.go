package greeting

import (
	"paxon/node/link"
	"paxon/process"
)

// Rule is one reason to refuse a peer, or one thing to learn from it. Each function may be nil.
type Rule struct {
	Recognize func(p process.ID, directory string) error
	Tell      func(to process.ID, i *link.Introduction)
	Judge     func(p process.ID, i link.Introduction) error
	Learn     func(p process.ID, i link.Introduction) error
	Remember  func(p process.ID, directory string, s link.Start) error
}

// Rules are all rules of a process. A process leaves out those that it does not need.
//
// The first four refuse a peer of another cluster, or one with other settings. They precede Copy, because the
// word of such a peer must not stop this process.
type Rules struct {
	// Origin refuses a peer that has begun on another backup. A newcomer learns the origin.
	Origin Rule
	// Keys refuses a peer with other public keys.
	Keys Rule
	// Set refuses a peer with another set of shared disks or of segments.
	Set Rule
	// Founders refuses a peer with another list of founders.
	Founders Rule
	// Copy stops this process if the peer proves its directory outdated, and refuses all peers while such a
	// proof stands. It is the one rule whose refusal must outlast the start, so its Judge stores the proof.
	Copy Rule
	// Members applies the newest configuration. It refuses a removed process, and one that the configuration
	// names with another directory or claim. Among registers it passes on the directories of the voters.
	Members Rule
	// Quorums refuses a founder of registers whose quorums miss those of this one.
	Quorums Rule
	// Directory refuses a peer that was first seen with another directory, and remembers each new one.
	Directory Rule
	// Followers learns which peers keep a state beside their history.
	Followers Rule

	// Defers, unless it is nil, is asked before Remember. If it reports true, nothing is stored: a founder
	// without a charter keeps its peers in memory, because any of them may still change its directory.
	Defers func(p process.ID, directory string, s link.Start) bool
}

// Install makes the links follow the rules. Later changes of r have no effect.
func (r Rules) Install(c *link.Config) {
	all := list{r.Origin, r.Keys, r.Set, r.Founders, r.Copy, r.Members, r.Quorums, r.Directory, r.Followers}
	c.Recognize, c.Introduce, c.Judge = all.recognize, all.introduce, all.judge
	c.Met = func(p process.ID, directory string, s link.Start) error {
		if r.Defers != nil && r.Defers(p, directory, s) {
			return nil
		}
		return all.remember(p, directory, s)
	}
}

// list has the rules in their order.
type list []Rule

func (all list) recognize(p process.ID, directory string) error {
	for _, rule := range all {
		if rule.Recognize == nil {
			continue
		}
		if err := rule.Recognize(p, directory); err != nil {
			return err
		}
	}
	return nil
}

func (all list) introduce(to process.ID) (i link.Introduction) {
	for _, rule := range all {
		if rule.Tell != nil {
			rule.Tell(to, &i)
		}
	}
	return i
}

// judge runs Judge, and then Learn.
func (all list) judge(p process.ID, i link.Introduction) error {
	var judges, learners []func(process.ID, link.Introduction) error
	for _, rule := range all {
		judges = append(judges, rule.Judge)
		learners = append(learners, rule.Learn)
	}
	for _, step := range append(judges, learners...) {
		if step == nil {
			continue
		}
		if err := step(p, i); err != nil {
			return err
		}
	}
	return nil
}

// remember runs Remember, and then Recognize again. That covers a configuration which is delivered during the
// greeting: either the process sees the stored directory when it takes that over, or Recognize sees it.
func (all list) remember(p process.ID, directory string, s link.Start) error {
	for _, rule := range all {
		if rule.Remember == nil {
			continue
		}
		if err := rule.Remember(p, directory, s); err != nil {
			return err
		}
	}
	return all.recognize(p, directory)
}
