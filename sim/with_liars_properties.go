package sim

import (
	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
	"paxon/tob"
)

// The names of the properties of the Byzantine variants (package register/proven). They speak only of correct
// processes, and so do CA, TO1 to TO5 and OM1 there.
//
// RWA, RWC, CT and R1 are not applied, because callers do not choose their rounds. BL takes their place. RC,
// WC and CV are not applied, because a liar's writes are not observed. BV and BA take their place.
const (
	// ByzantineValidity says that a delivered message of a correct key was broadcast by its client.
	ByzantineValidity = "BV Validity"
	// ByzantineAgreement says that no two processes decide differently.
	ByzantineAgreement = proven.Agreement
	// Certificate says that a process drops votes, or opens a view, only above instances that f + 1 correct
	// processes have delivered durably.
	Certificate = "BC Certificate"
	// Innocence says that no correct process is convicted.
	Innocence = "BI Innocence"
	// ByzantineTermination says that all processes deliver each decided instance, within Config.Bound after
	// the faults have healed. In a run without other faults, each lying leader holds a client up for two
	// time-outs at most, unless the client waits while a flood gives a correct leader a long backlog.
	ByzantineTermination = "BT Termination"
	// Tenure says that the liars alone end no view of a correct leader with timely links, and skip no view. A
	// leader is not timely if its backlog takes about a time-out, even if a flood by the liars has caused
	// that. A view may also end while its checkpoint awaits a process that a fault has left far behind.
	Tenure = "BL Tenure"
)

// byzantineLog is what the properties assume and know where processes may lie.
type byzantineLog struct {
	tolerated int               // f, and 0 in a variant without Liars.
	liars     uint64            // A bit for each.
	decided   register.Instance // The highest instance that a correct process has decided.
}

// Distrust makes a process a liar. Its observations are ignored from now on, except that outside clients hand
// it messages.
func (p *Properties) Distrust(liar process.ID) { p.byzantine.liars |= 1 << liar }

func (w *byzantineLog) lies(key process.ID) bool { return w.liars>>key&1 == 1 }

// seeByzantine takes an observation, and reports whether no other property speaks of it.
func (p *Properties) seeByzantine(o Observation) (done bool) {
	if p.byzantine.lies(o.Process) {
		return o.Kind != Broadcast || !o.Named
	}
	switch o.Kind {
	case InvokeRead, ReturnRead, InvokeWrite, ReturnWrite, InvokePropose:
		return true
	case ReturnPropose:
		if o.OK {
			p.decided(p.instance(o.Instance), o)
		}
		return true
	case Other:
		if n, is := o.Of.(Noted); is {
			p.notedByzantine(o.Process, n.Fact)
		}
	case Broadcast, BroadcastEnds, Deliver, Recovered:
	}
	return false
}

func (p *Properties) notedByzantine(of process.ID, f process.Fact) {
	p.checks(Innocence)
	switch f := f.(type) {
	case proven.Decides:
		p.byzantine.decided = max(p.byzantine.decided, f.Instance)
	case proven.Convicts:
		if !p.byzantine.lies(f.Liar) {
			p.fail(Innocence, "%v convicts %v for L%d in view %d, but that process is correct",
				of, f.Liar, f.Instance, f.View)
		}
	}
	p.certified(of, f, "delivered", func(q process.ID) register.Instance { return p.broadcast.next[q] })
}

// certified checks BC for a fact. Reached is how far a process is, in the sense of the verb.
func (p *Properties) certified(
	of process.ID, f process.Fact, verb string, reached func(process.ID) register.Instance,
) {
	var below register.Instance
	switch f := f.(type) {
	case proven.Drops:
		below = f.Below
	case proven.Opens:
		below = f.From
	default:
		return
	}
	p.checks(Certificate)
	have := 0
	for q := process.ID(1); int(q) <= len(p.broadcast.next); q++ {
		if !p.byzantine.lies(q) && reached(q) >= below {
			have++
		}
	}
	if have <= p.byzantine.tolerated {
		p.fail(Certificate, "%v gives up the votes below L%d, but only %d correct processes have %s "+
			"all of those", of, below, have, verb)
	}
}

// authentic checks BV for a delivered message. The broadcast is the one with its payload, or nil.
func (p *Properties) authentic(q process.ID, m tob.Broadcast, b *broadcast, at tob.Position) bool {
	p.checks(ByzantineValidity)
	switch {
	case b == nil:
	case b.client == tob.Client{}: // The observation does not say whose it is.
		return true
	case b.named && b.client == m.Client && b.sequence == m.Sequence,
		!b.named && b.client.Process == m.Client.Process:
		return true
	}
	p.fail(ByzantineValidity, "%v delivers %q at %v as a message of client %v, which never signed it",
		q, m.Payload, at, m.Client)
	return false
}
