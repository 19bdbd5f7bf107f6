package retransmit

import "paxon/process"

// Module is retransmission as a composition (package seasons) uses it. *Links documents each method. A module
// of your own implements the first six, and embeds Basic for the others.
//
// Packet.Seq is 0 for a plain send, and the same in all copies of an s-sent message. To, Base and Ack are the
// module's own, except the greatest Ack. A Body is the unchanged message of a part, or nil: hosts read it,
// and the codec knows no other types.
type Module interface {
	Send(to process.ID, m process.Message)
	SSend(to process.ID, m process.Message) Ticket
	Cancel(t Ticket)
	Waits(t Ticket) bool
	Deliver(receive func(from process.ID, m process.Message) (accepted bool), restarted func(p process.ID))
	Receive(from process.ID, packet Packet)

	Widen(window int)
	Reconnected(p process.ID)
	Kept(p process.ID) int
	Piped() bool
	Order(ordered func(p process.ID) bool)
	Pipe(to process.ID) *Pipe
}

// Basic has the methods of a Module that Fig. 11 lacks.
type Basic struct{}

// Widen does nothing. A module that enforces Config.Window must replace it.
func (Basic) Widen(int) {}

// Reconnected does nothing, so a lost message waits for the module's timer.
func (Basic) Reconnected(process.ID) {}

// Kept is 0. Metrics then show no queue, and CASPaxos sends to a silent peer without a bound.
func (Basic) Kept(process.ID) int { return 0 }

// Piped is false, so the module gets the pipes of WithPipes.
func (Basic) Piped() bool { return false }

// Order does nothing.
func (Basic) Order(func(process.ID) bool) {}

// Pipe is nil.
func (Basic) Pipe(process.ID) *Pipe { return nil }

type processes interface {
	Self() process.ID
	All() []process.ID
}

// Over is the links of the part that has messages of type M. Their Self and All are those of among.
func Over[M any](m Module, among process.Net[Packet]) Net[M] { return partNet[M]{m, among} }

// For is Over for Links, which know their processes.
func For[M any](r *Links) Net[M] { return partNet[M]{r, r} }

type partNet[M any] struct {
	Module
	processes
}

func (n partNet[M]) Send(to process.ID, m M)         { n.Module.Send(to, m) }
func (n partNet[M]) SSend(to process.ID, m M) Ticket { return n.Module.SSend(to, m) }
