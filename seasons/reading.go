package seasons

import (
	"fmt"
	"time"

	"paxon/register"
)

// Reading is what the parts of one incarnation offer to linearizable reads (docs/reads.md). Constructors
// reach it by Meet.
type Reading struct {
	// Surveyor is the registers that hold the values, below all wrappers. Those of package register are
	// found. The constructor of any others sets it.
	Surveyor register.Surveyor
	// Lease is nil unless a season grants leases.
	Lease Lease
	// ProposerFirst is Variant.ProposerFirst. The reads set it before the seasons build the broadcast.
	ProposerFirst bool
}

// follow is register.Config.Built. Among several arrays of one process, none is known to hold all values.
func (r *Reading) follow() func(*register.Registers) {
	var first *register.Registers
	return func(built *register.Registers) {
		if first == nil && r.Surveyor == nil {
			first, r.Surveyor = built, built
		} else if r.Surveyor == first {
			r.Surveyor = nil
		}
	}
}

// Lease lets its holder read without a message.
type Lease interface {
	// Undecided returns an instance that was undecided when the call began. It fails unless this process
	// holds the lease.
	Undecided() (l register.Instance, holds bool)
}

// KeyedLease is a Lease that lets a read of one key pass the writes of other keys. A wrapper that hides it
// costs only speed.
type KeyedLease interface {
	Lease
	// UndecidedFor returns an instance from which on no process had delivered a write of the key when the
	// call began. It fails unless this process holds the lease. Package machine/survey says by Writes which
	// payloads write a key.
	UndecidedFor(key string) (l register.Instance, holds bool)
}

// Lender is a Lease that readers may use outside the event loop. A wrapper that hides it costs only speed.
type Lender interface {
	Lease
	// Until is the time up to which the last result of Undecided stays true, unless the lease changes.
	Until() time.Duration
	// Notify sets a function that is called at each change, before another process can learn of it.
	Notify(changed func())
}

// ProposerFirst reports whether no process learns a decision before the Propose that made it has returned. A
// lease then lets reads pass writes in flight. That holds for CrashStop and Paxos. It ends with any change of
// a part or of the quorums outside of KeepProposerFirst.
func (v Variant) ProposerFirst() bool { return v.proposerFirst == v.parts() }

// KeepProposerFirst is KeepSurveys for a season that also keeps ProposerFirst.
func KeepProposerFirst(apply func(Variant) Variant) func(Variant) Variant {
	return func(before Variant) Variant {
		v := KeepSurveys(apply)(before)
		if before.ProposerFirst() {
			v.proposerFirst = v.parts()
		}
		return v
	}
}

// keepMarks keeps the marks of KeepSurveys and KeepProposerFirst while swap sets equivalent constructors.
func keepMarks(v *Variant, swap func()) {
	surveyable, first := v.Surveyable(), v.proposerFirst == v.parts()
	swap()
	v.surveyable, v.proposerFirst = "", ""
	if surveyable {
		v.surveyable = v.deciders()
	}
	if first {
		v.proposerFirst = v.parts()
	}
}

// parts is deciders for all parts.
func (v Variant) parts() string {
	return fmt.Sprintf("%s %p %p %p %p %d",
		v.deciders(), v.Retransmit, v.Omega, v.Leader, v.Enough, len(v.Own))
}

// Surveyable reports whether a survey of Reading.Surveyor finds every decision of the variant. That holds for
// CrashStop and Paxos. It ends when Registers, Consensus or Broadcast is replaced outside of KeepSurveys.
func (v Variant) Surveyable() bool { return v.surveyable == v.deciders() }

// KeepSurveys marks a Season.Apply whose result is Surveyable if its argument is. The season promises that no
// process delivers an instance before a write quorum of the surveyed copies has acknowledged a value of it.
func KeepSurveys(apply func(Variant) Variant) func(Variant) Variant {
	return func(before Variant) Variant {
		v := apply(before)
		v.surveyable, v.proposerFirst = "", ""
		if before.Surveyable() {
			v.surveyable = v.deciders()
		}
		return v
	}
}

// deciders identifies the code of the constructors that decisions depend on. Go cannot compare functions. A
// flag would not do: it would survive in a copy of the variant whose constructors are replaced.
func (v Variant) deciders() string {
	return fmt.Sprintf("%p %p %p", v.Registers, v.Consensus, v.Broadcast)
}
