package vertical

import (
	"fmt"

	"paxon/register"
)

// Kind tells the messages of the master apart.
type Kind uint8

// The kinds, one for each message of package register.
const (
	Get Kind = iota
	AckGet
	NackGet
	Set
	AckSet
	NackSet
)

// Master is a message of the master's register.
type Master struct {
	Kind  Kind
	Round register.Round
	Other register.Round    // The round of Value in ackGET, and the higher round in a nack.
	Value register.Value    // The lineage, such as "p1+p2 p1+p3".
	Next  register.Instance // In GET: the first instance that the sender has not delivered.
}

// Bound is register.Bounded.
func (m Master) Bound() (l register.Instance, round uint64) { return 0, m.Round.Number }

// MasterCopy is the record of one copy of the master's register.
type MasterCopy register.Copy

// Sync is SYNC, or ackSYNC if Done: the member has durably delivered all instances below Below.
type Sync struct {
	Ballot register.Round
	Below  register.Instance
	Done   bool
}

func wrap(m register.Message) Master {
	switch m := m.(type) {
	case register.Read:
		return Master{Kind: Get, Round: m.Round}
	case register.AckRead:
		return Master{Kind: AckGet, Round: m.Round, Other: m.Written, Value: m.Value}
	case register.NackRead:
		return Master{Kind: NackGet, Round: m.Round, Other: m.Higher}
	case register.Write:
		return Master{Kind: Set, Round: m.Round, Value: m.Value}
	case register.AckWrite:
		return Master{Kind: AckSet, Round: m.Round}
	case register.NackWrite:
		return Master{Kind: NackSet, Round: m.Round, Other: m.Higher}
	}
	panic(fmt.Sprintf("vertical: the master sends a %T: expected a message of a register", m))
}

func (m Master) unwrap() (of register.Message, known bool) {
	switch m.Kind {
	case Get:
		of = register.Read{Instance: key, Round: m.Round}
	case AckGet:
		of = register.AckRead{Instance: key, Round: m.Round, Written: m.Other, Value: m.Value}
	case NackGet:
		of = register.NackRead{Instance: key, Round: m.Round, Higher: m.Other}
	case Set:
		of = register.Write{Instance: key, Round: m.Round, Value: m.Value}
	case AckSet:
		of = register.AckWrite{Instance: key, Round: m.Round}
	case NackSet:
		of = register.NackWrite{Instance: key, Round: m.Round, Higher: m.Other}
	}
	return of, of != nil
}

func (m Master) String() string {
	k := shown(m.Round)
	switch m.Kind {
	case Get:
		return fmt.Sprintf("GET(%s)", k)
	case AckGet:
		return fmt.Sprintf("ackGET(%s,%s,%v)", k, shown(m.Other), m.Value)
	case NackGet:
		return fmt.Sprintf("nackGET(%s<%s)", k, shown(m.Other))
	case Set:
		return fmt.Sprintf("SET(%s,%v)", k, m.Value)
	case AckSet:
		return fmt.Sprintf("ackSET(%s)", k)
	case NackSet:
		return fmt.Sprintf("nackSET(%s<%s)", k, shown(m.Other))
	}
	return fmt.Sprintf("MASTER(%d)", m.Kind)
}

func (c MasterCopy) String() string {
	return fmt.Sprintf("master(read=%s,written=%s,%v)", shown(c.Read), shown(c.Written), c.Value)
}

func (m Sync) String() string {
	if m.Done {
		return fmt.Sprintf("ackSYNC(L%d,%v)", m.Below, m.Ballot)
	}
	return fmt.Sprintf("SYNC(L%d,%v)", m.Below, m.Ballot)
}

// shown is a round of the master as its ballot, with "+1" for the second turn.
func shown(k register.Round) string {
	if k.Incarnation%2 == 1 {
		return ballot(k).String() + "+1"
	}
	return ballot(k).String()
}
