package leader

import (
	"paxon/omega"
	"paxon/process"
)

// Leader is weak leader election at one process.
type Leader interface {
	// Leader is the process that leads now, as far as this process knows. If there is none, ok is false.
	//
	// The broadcast sends to p without a look at ok. So an election has two duties. Without a leader it
	// returns (0, false). A leader that it returns is one of Net.All, which changes with the members.
	Leader() (p process.ID, ok bool)
}

// New makes the leader election of Fig. 7: the leader is the process that Ω trusts.
func New(omega omega.Omega) Leader { return trusted{omega} }

type trusted struct{ omega omega.Omega }

func (t trusted) Leader() (process.ID, bool) { return t.omega.Trusted() }
