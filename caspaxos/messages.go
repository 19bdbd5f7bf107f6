package caspaxos

import (
	"fmt"

	"paxon/process"
	"paxon/register"
)

// Message is a message of this package. See the package comment for a table of all.
type Message interface{ of() }

// Kind says which message of package register an Ask or an Answer carries.
type Kind uint8

// The kinds.
const (
	Prepare        Kind = iota // READ
	Accept                     // WRITE
	Promised                   // ackREAD
	PromiseRefused             // nackREAD
	Accepted                   // ackWRITE
	AcceptRefused              // nackWRITE
	notice                     // None: a claim for a proposer that may not get the prepare.
)

// Ask is a prepare or an accept: a READ or a WRITE of the register of Key, with the proposer's epoch and
// age. The Value of a prepare is empty, or asks rivals to wait: see claim.
type Ask struct {
	Key     string
	Epoch   uint64
	Age     uint64
	Kind    Kind
	Round   register.Round
	Value   register.Value
	Attempt uint64
}

// Answer is the answer to an Ask. Other is the round in which Value was written, or, in a refusal, the
// higher round that has beaten the one of the Ask.
type Answer struct {
	Key     string
	Kind    Kind
	Round   register.Round
	Other   register.Round
	Value   register.Value
	Attempt uint64
}

// Look asks what a copy has accepted, without a promise: see Read.
type Look struct {
	Key    string
	Epoch  uint64
	Number uint64
}

// Seen answers a Look with the state that the copy has accepted last. Both fields are zero if it has
// accepted none.
type Seen struct {
	Number  uint64
	Written register.Round
	Value   register.Value
}

// Stale tells the receiver that its configuration is not the newest, and brings a newer one.
type Stale struct{ Configuration Configuration }

// Behind asks for a newer configuration than the sender's, whose Epoch it has. If the receiver has one, it
// answers with Stale. If it has an older one, it asks in turn.
type Behind struct{ Epoch uint64 }

// Younger tells a proposer that it is younger than acceptors need (see Forbid). It takes the Age of the
// message, and prepares again.
type Younger struct{ Age uint64 }

// Install brings a configuration to take over, and asks for an Installed.
type Install struct{ Configuration Configuration }

// Installed says that the configuration of that epoch is durable. No round that the sender has promised
// before has a higher number than Highest.
type Installed struct{ Epoch, Highest uint64 }

// Pull asks an acceptor for a page of its copies.
type Pull struct {
	Number uint64
	Epoch  uint64
	From   Place  // Where the page begins.
	Since  uint64 // Only copies that have changed after this moment, as Page.Changes has it; 0 for all.
	Bare   bool   // Without values. Record.Value may have the length instead, as a varint.
	Most   uint64 // The bytes in a page, if above 0 and below Limits.Page. One record may exceed it.
}

// Place is a place in the order of all keys. Keys are ordered by their position, a hash from 0 to
// Positions-1, and those with the same position by themselves. The position of a key is the same at all
// processes, and never changes.
//
// A place with Whole is before all keys from position At on. Any other is behind the key After, whose
// position is At.
type Place struct {
	At    uint64
	Whole bool
	After string
}

// Page answers a Pull with all records from its place on up to the place Next. Changes is the moment in
// which the page was made. Each Incarnation of the sender counts moments from the beginning.
type Page struct {
	Number      uint64
	Records     []Record
	Next        Place
	Changes     uint64
	Incarnation process.Incarnation
	// Least is the acceptor's floor for registers that it does not hold: see Standing.
	Least uint64
}

// Record is what a copy holds of one register.
type Record struct {
	Key     string
	Written register.Round
	Exists  bool
	Value   register.Value
}

// Catch asks a learner for a Caught, once it has copied all registers of a prepare quorum of the epoch.
type Catch struct{ Epoch uint64 }

// Caught says that the sender has copied all registers of a prepare quorum of the epoch.
type Caught struct{ Epoch uint64 }

// Collect asks a proposer to collect tombstones that an acceptor holds which does not propose.
type Collect struct {
	Epoch uint64
	Keys  []string
}

// Advance is step (b) of collection (§3.1). The proposer drops its caches of the keys, uses only rounds
// above Floor from then on, and increments its age.
type Advance struct {
	Number, Epoch uint64
	Keys          []string
	Floor         uint64
}

// Advanced answers with the new age of the proposer. The keys in Except must not be removed: see onAdvance.
type Advanced struct {
	Number, Age uint64
	Except      []string
}

// Forbid is step (c). From then on, the acceptor refuses proposers that are younger than in Ages. Of
// registers that it does not hold, it refuses rounds up to Floor.
type Forbid struct {
	Number, Epoch uint64
	Ages          []Age
	Floor         uint64
}

// Forbidden says that Ages and Floor are durable.
type Forbidden struct{ Number uint64 }

// Age is the age of a proposer: the number of collections in which it took part.
type Age struct {
	Process process.ID
	Age     uint64
}

// Remove is step (d). The acceptor removes each register that still holds the tombstone named here.
type Remove struct {
	Number, Epoch uint64
	Tombstones    []Tombstone
}

// Removed says that the removals are durable. Some registers may have stayed: see onRemove.
type Removed struct{ Number uint64 }

// Tombstone names a tombstone by its key and the round (ballot) in which it was written.
type Tombstone struct {
	Key    string
	Ballot register.Round
}

// Compare asks an acceptor for its Sums.
type Compare struct{ Number, Epoch uint64 }

// Sums has a hash for each of 128 equal ranges of positions, the groups. It covers the rounds of all values.
type Sums struct {
	Number uint64
	Of     []uint64
}

// Differ asks for a Page without values, from a place to the end of its group at most. Sums are those of the
// group's 128 buckets at the sender. The page leaves out the buckets that have the same sum at the receiver.
type Differ struct {
	Number, Epoch uint64
	From          Place
	Sums          []uint64
}

// Fetch asks for a Page with a record for each of the first keys.
type Fetch struct {
	Number, Epoch uint64
	Keys          []string
}

// Glance asks an acceptor which keys of a collection may have a value: see glance.go.
type Glance struct {
	Number, Epoch uint64
	Keys          []string
}

// Glanced answers a Glance with the keys whose copy has a value, or is not durable yet.
type Glanced struct {
	Number  uint64
	Doubted []string
}

// WireTag is wire.Tagged: earlier builds do not know this message.
func (Compare) WireTag() uint16 { return 2000 }

// WireTag is wire.Tagged.
func (Sums) WireTag() uint16 { return 2001 }

// WireTag is wire.Tagged.
func (Differ) WireTag() uint16 { return 2002 }

// WireTag is wire.Tagged.
func (Fetch) WireTag() uint16 { return 2003 }

// WireTag is wire.Tagged.
func (Glance) WireTag() uint16 { return 2004 }

// WireTag is wire.Tagged.
func (Glanced) WireTag() uint16 { return 2005 }

func (Ask) of()       {}
func (Answer) of()    {}
func (Look) of()      {}
func (Seen) of()      {}
func (Stale) of()     {}
func (Behind) of()    {}
func (Younger) of()   {}
func (Install) of()   {}
func (Installed) of() {}
func (Pull) of()      {}
func (Page) of()      {}
func (Catch) of()     {}
func (Caught) of()    {}
func (Collect) of()   {}
func (Advance) of()   {}
func (Advanced) of()  {}
func (Forbid) of()    {}
func (Forbidden) of() {}
func (Remove) of()    {}
func (Removed) of()   {}
func (Compare) of()   {}
func (Sums) of()      {}
func (Differ) of()    {}
func (Fetch) of()     {}
func (Glance) of()    {}
func (Glanced) of()   {}

// Messages lists the types of message of this package, for codecs.
func Messages() []process.Message {
	return []process.Message{
		Ask{},
		Answer{},
		Look{},
		Seen{},
		Stale{},
		Behind{},
		Younger{},
		Install{},
		Installed{},
		Pull{},
		Page{},
		Catch{},
		Caught{},
		Collect{},
		Advance{},
		Advanced{},
		Forbid{},
		Forbidden{},
		Remove{},
		Removed{},
		Compare{},
		Sums{},
		Differ{},
		Fetch{},
		Glance{},
		Glanced{},
	}
}

// String is the paper's name of the message.
func (k Kind) String() string {
	names := [...]string{
		"prepare", "accept", "promised", "prepare refused", "accepted", "accept refused", "notice",
	}
	if int(k) < len(names) {
		return names[k]
	}
	return fmt.Sprintf("kind %d", uint8(k))
}

func (m Ask) String() string {
	if m.Kind == Prepare || m.Kind == notice {
		m.Value = nil // A claim is no state.
	}
	return fmt.Sprintf("%v(%q,%v,e%d,a%d%s)", m.Kind, m.Key, m.Round, m.Epoch, m.Age, shown(m.Value))
}

func (m Answer) String() string {
	return fmt.Sprintf("%v(%q,%v,%v%s)", m.Kind, m.Key, m.Round, m.Other, shown(m.Value))
}

func (m Look) String() string { return fmt.Sprintf("look(%q,#%d,e%d)", m.Key, m.Number, m.Epoch) }

func (m Seen) String() string {
	return fmt.Sprintf("seen(#%d,%v%s)", m.Number, m.Written, shown(m.Value))
}

func (m Sums) String() string { return fmt.Sprintf("sums(#%d)", m.Number) }

func (m Differ) String() string {
	return fmt.Sprintf("differ(#%d,e%d,group %d)", m.Number, m.Epoch, m.From.At/groupSpan)
}

func (m Stale) String() string     { return fmt.Sprintf("stale(e%d)", m.Configuration.Epoch) }
func (m Install) String() string   { return fmt.Sprintf("install(e%d)", m.Configuration.Epoch) }
func (m Installed) String() string { return fmt.Sprintf("installed(e%d)", m.Epoch) }

// shown is the value of a register, for traces.
func shown(v register.Value) string {
	if len(v) == 0 {
		return ""
	}
	s, err := Decode(v)
	if err != nil {
		return "," + v.String()
	}
	return "," + s.String()
}

// wrap makes a message of this package from one of the register of a key.
func wrap(key string, m register.Message, epoch, age uint64, o *operation) Message {
	switch m := m.(type) {
	case register.Read:
		return Ask{
			Key: key, Epoch: epoch, Age: age, Kind: Prepare, Round: m.Round, Value: o.claim(),
			Attempt: m.Attempt,
		}
	case register.Write:
		return Ask{
			Key: key, Epoch: epoch, Age: age, Kind: Accept, Round: m.Round, Value: m.Value,
			Attempt: m.Attempt,
		}
	case register.AckRead:
		return Answer{key, Promised, m.Round, m.Written, m.Value, m.Attempt}
	case register.NackRead:
		return Answer{key, PromiseRefused, m.Round, m.Higher, nil, m.Attempt}
	case register.AckWrite:
		return Answer{key, Accepted, m.Round, register.Round{}, nil, m.Attempt}
	case register.NackWrite:
		return Answer{key, AcceptRefused, m.Round, m.Higher, nil, m.Attempt}
	}
	panic(fmt.Sprintf("caspaxos: a message of type %T, which no register sends", m))
}

// only is the instance of each array: a key has an array of one register.
const only register.Instance = 1

// unwrap is the message for the register; ok is false if Kind is not that of a request.
func (m Ask) unwrap() (of register.Message, ok bool) {
	switch m.Kind {
	case Prepare:
		return register.Read{Instance: only, Round: m.Round, Attempt: m.Attempt}, true
	case Accept:
		return register.Write{
			Instance: only, Round: m.Round, Value: m.Value, Attempt: m.Attempt,
		}, true
	case Promised, PromiseRefused, Accepted, AcceptRefused, notice:
	}
	return nil, false
}

// refuse is the answer that the copy has promised a higher round, or may have.
func (m Ask) refuse(higher register.Round) Answer {
	kind := PromiseRefused
	if m.Kind == Accept {
		kind = AcceptRefused
	}
	return Answer{m.Key, kind, m.Round, higher, nil, m.Attempt}
}

// unwrap is the message for the register; ok is false if Kind is not that of an answer.
func (m Answer) unwrap() (of register.Message, ok bool) {
	switch m.Kind {
	case Promised:
		return register.AckRead{
			Instance: only, Round: m.Round, Written: m.Other, Value: m.Value, Attempt: m.Attempt,
		}, true
	case PromiseRefused:
		return register.NackRead{
			Instance: only, Round: m.Round, Higher: m.Other, Attempt: m.Attempt,
		}, true
	case Accepted:
		return register.AckWrite{Instance: only, Round: m.Round, Attempt: m.Attempt}, true
	case AcceptRefused:
		return register.NackWrite{
			Instance: only, Round: m.Round, Higher: m.Other, Attempt: m.Attempt,
		}, true
	case Prepare, Accept, notice:
	}
	return nil, false
}
