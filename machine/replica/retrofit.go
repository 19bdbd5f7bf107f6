package replica

import (
	"paxon/internal/report"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// Retrofit is With for a variant without liars whose other processes may lack the part. The messages are
// added ones (docs/formats.md), so the fingerprint of the variant stays. A peer that sends heartbeats and no
// REPORT cannot fetch an image. The history that it lacks is kept.
func Retrofit(v seasons.Variant, built func(h seasons.Host, p *Part)) seasons.Variant {
	v = With(v, built)
	own := v.Own[len(v.Own)-1].(seasons.OwnPart[Message])
	own.Messages = own.Messages[:len(own.Messages)-2] // Plain messages have no use for CLOCK and STANCE.
	for i, m := range own.Messages {
		own.Messages[i] = asAdded(m)
	}
	build := own.New
	own.New = func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
		build(h, addedNet{net})
		report.Of(h).Mixed = true
		return addedReceiver{seasons.Meet[Part](h)}
	}
	v.Own[len(v.Own)-1] = own
	detect := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		p, heard := seasons.Meet[Part](h), hooks.Heard
		hooks.Heard = func(from process.ID, progress omega.Progress) {
			if q := p.peer(from); q != nil {
				q.build.heard, q.build.durable = true, register.Instance(progress.Stable)
			}
			heard(from, progress)
		}
		return detect(h, net, c, hooks)
	}
	return v
}

// build is the knowledge whether a peer has the part. Only Retrofit fills it.
type build struct {
	heard, hasPart bool
	durable        register.Instance // The peer has delivered all below durably.
}

func (b build) earlier() bool { return b.heard && !b.hasPart }

// The messages of the part, with tags of their own.
type (
	addedReport  Report
	addedWant    Want
	addedBase    Base
	addedCompare Compare
	addedSums    Sums
)

// WireTag implements wire.Tagged.
func (addedReport) WireTag() uint16 { return 2100 }

// WireTag implements wire.Tagged.
func (addedWant) WireTag() uint16 { return 2101 }

// WireTag implements wire.Tagged.
func (addedBase) WireTag() uint16 { return 2102 }

// WireTag implements wire.Tagged.
func (addedCompare) WireTag() uint16 { return 2103 }

// WireTag implements wire.Tagged.
func (addedSums) WireTag() uint16 { return 2104 }

func (addedReport) isReplica()  {}
func (addedWant) isReplica()    {}
func (addedBase) isReplica()    {}
func (addedCompare) isReplica() {}
func (addedSums) isReplica()    {}

func asAdded(m Message) Message {
	switch m := m.(type) {
	case Report:
		return addedReport(m)
	case Want:
		return addedWant(m)
	case Base:
		return addedBase(m)
	case Compare:
		return addedCompare(m)
	case Sums:
		return addedSums(m)
	}
	return m
}

func asOriginal(m Message) Message {
	switch m := m.(type) {
	case addedReport:
		return Report(m)
	case addedWant:
		return Want(m)
	case addedBase:
		return Base(m)
	case addedCompare:
		return Compare(m)
	case addedSums:
		return Sums(m)
	}
	return m
}

// addedNet sends the messages of the part as added ones. The part never s-sends.
type addedNet struct{ retransmit.Net[Message] }

// Send implements process.Net.
func (n addedNet) Send(to process.ID, m Message) { n.Net.Send(to, asAdded(m)) }

// addedReceiver hands added messages to the part.
type addedReceiver struct{ *Part }

// Receive implements seasons.Receiver.
func (r addedReceiver) Receive(from process.ID, m Message) (accepted bool) {
	if q := r.peer(from); q != nil {
		q.build.hasPart = true
	}
	return r.Part.Receive(from, asOriginal(m))
}
