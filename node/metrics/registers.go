package metrics

import (
	"context"

	"paxon/internal/hidden"
	"paxon/node"
	"paxon/node/secure"
	"paxon/process"
)

// OfRegisters observes a process of CASPaxos.
func OfRegisters(r *node.Registers) *Monitor { return newMonitor(registers{r}, hidden.Get(r)) }

type registers struct{ *node.Registers }

func (r registers) status(ctx context.Context) (Status, error) {
	s, err := r.Status(ctx)
	if err != nil {
		return Status{}, err
	}
	return Status{Registers: &s}, nil
}

func (r registers) cluster() string { return r.Config().Cluster }

func (registers) apiTLS() secure.Files { return secure.Files{} }

func (registers) Leader() process.ID { return 0 }

func (registers) collect(emitter) {}

func collectRegisters(out emitter, s node.RegistersStatus) {
	c := s.Configuration
	collectIdentity(out, s.Cluster, s.Variant(), s.Incarnation)
	collectMembers(out, c.Epoch, len(c.Acceptors()), len(c.Learners), 0)
	out.gauge("paxon_registers", "Registers that the process has a copy of, tombstones included.",
		float64(s.Copies))
	out.counter("paxon_register_collections_total", "Garbage collections that the process has completed.",
		s.Collected)
	out.counter("paxon_register_rejected_messages_total", "Messages that were rejected, to be retried.",
		s.Refused)
	if f := s.Filling; f != nil {
		out.flag("paxon_registers_whole", "1 if the last sweep has found or copied all that a quorum holds.",
			f.Whole)
		out.counter("paxon_registers_filled_total", "Missed changes that were copied from other processes.",
			f.Filled)
	}
	for _, id := range c.Members() {
		if id != s.Process {
			collectConnected(out, id, s.Links.Peers[id].Connected)
		}
	}
}
