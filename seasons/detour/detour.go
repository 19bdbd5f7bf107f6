package detour

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/retransmit/reluctant"
	"paxon/seasons"
	"paxon/tob"
)

// Route carries messages of Paxos inside those of a season. It owns the lists of receivers that it gets.
// They are in ascending order, and lack this process and those that it suspects.
type Route interface {
	// Write takes a WRITE of this process to acceptors. Each hands it to Ends.Write.
	Write(w register.Write, to []process.ID)
	// Ack takes this process's answer to a WRITE back to its leader, who hands it to Ends.Ack. Via is what
	// Ends.Write was told.
	Ack(a register.AckWrite, via process.ID)
	// Decision takes a DECISION of this process to others. Each hands it to Ends.Decision. It names only a
	// round, so it should follow the WRITE of its instance.
	Decision(d tob.Decision, to []process.ID)
}

// Apply makes a variant send by the route that each process gets from a function.
func Apply(regular seasons.Variant, route func(h seasons.Host) Route) seasons.Variant {
	v := regular
	v.Entangled, v.Asymmetric = true, true
	v.Relaxes = append(slices.Clip(v.Relaxes), seasons.TwoCopies) // A late WRITE is also sent directly.
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		e := Of(h)
		e.host, e.route, e.members, e.net = h, route(h), c.Members, reluctant.New(net)
		e.registers = regular.Registers(h, registerLinks{e.net, e}, c)
		return registers{e.registers, e}
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		e := Of(h)
		parts.Net = broadcastLinks{parts.Net, e}
		e.broadcast = regular.Broadcast(h, parts)
		return e.broadcast
	}
	return v
}

// Ends is where the routes of one process begin and end.
type Ends struct {
	host      seasons.Host
	route     Route
	members   func(l register.Instance) []process.ID
	net       *reluctant.Net[register.Message]
	registers register.Array
	broadcast *tob.TOB // Nil in a suite that builds only the registers.

	written Attempt           // The last WRITE that the route got.
	decided register.Instance // The last DECISION that it got.
	ticking bool
	waiting map[Attempt]bool // The WRITEs that were held at the last tick.
	ways    []way            // Of the WRITEs that this process has yet to answer, the oldest first.
}

// Of gives the ends of the process that is being built.
func Of(h seasons.Host) *Ends { return seasons.Meet[Ends](h) }

// Attempt is what a WRITE and its acknowledgements have in common.
type Attempt struct {
	Instance register.Instance
	Round    register.Round
	Number   uint64
}

// OfWrite is the attempt that a WRITE makes.
func OfWrite(w register.Write) Attempt { return Attempt{w.Instance, w.Round, w.Attempt} }

// OfAck is the attempt that an acknowledgement answers.
func OfAck(a register.AckWrite) Attempt { return Attempt{a.Instance, a.Round, a.Attempt} }

// Write hands a leader's WRITE to the registers. Their acknowledgement goes to Route.Ack, with via.
func (e *Ends) Write(leader process.ID, w register.Write, via process.ID) {
	e.remember(way{OfWrite(w), via})
	e.registers.Receive(leader, w)
}

// Ack hands an acceptor's acknowledgement to the registers.
func (e *Ends) Ack(acceptor process.ID, a register.AckWrite) { e.registers.Receive(acceptor, a) }

// Decision hands a leader's DECISION to the broadcast.
func (e *Ends) Decision(leader process.ID, d tob.Decision) {
	if e.broadcast != nil {
		e.broadcast.Receive(leader, d)
	}
}

// direct says whether messages to a process take no route.
func (e *Ends) direct(to process.ID) bool { return to == e.net.Self() || e.host.Suspects(to) }

// routed is those of some processes that get their messages by the route.
func (e *Ends) routed(all []process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(all), e.direct)
}
