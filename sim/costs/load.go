package costs

import (
	"fmt"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// Load is the work of one process for each message that the leader broadcasts in a stable period.
type Load struct {
	// Copies is how many times it sends the batch to another process. These are nearly all of its bytes.
	Copies float64
	// Requests are the register messages that it gets from other processes.
	Requests float64
	Forced   float64 // Its forced logs, those of checkpoints included.
}

// Loads counts the load of each process, by ID − 1. It takes a checkpoint after every few messages.
func Loads(v seasons.Variant, processes int) ([]Load, error) {
	loads := make(weighing, processes)
	w := sim.NewWorld(processes, loads)
	m, o := sim.NewMonitor(w), options(Config{Variant: v, Processes: processes, Window: 1})
	o.Limits.CheckpointBatches, o.Limits.Clients = counted/4, counted
	w.Build = m.Build(share(v, w, prompt{}), o)
	for _, p := range w.All() {
		w.Start(p)
	}
	until(w, settleTime)
	r := &run{world: w, monitor: m, broadcaster: broadcaster(w, v.Roles, true)}
	for _, messages := range []int{2, counted} { // The first ones start the leader.
		clear(loads)
		r.load(1, messages)
		until(w, w.Now()+quietTime)
	}
	if m.Demand(); m.Violation() != nil {
		return nil, fmt.Errorf("no stable period: %w", m.Violation())
	}
	for i, l := range loads {
		loads[i] = Load{l.Copies / counted, l.Requests / counted, l.Forced / counted}
	}
	return loads, r.refused
}

// weighing is the driver prompt, and adds up the loads.
type weighing []Load

func (w weighing) Message(from, to process.ID, p retransmit.Packet) []time.Duration {
	write, _ := p.Body.(register.Write)
	decision, _ := p.Body.(tob.Decision)
	if from != to && len(write.Value)+len(decision.Value) > 0 {
		w[from-1].Copies++
	}
	if _, is := p.Body.(register.Message); is && from != to {
		w[to-1].Requests++
	}
	return prompt{}.Message(from, to, p)
}

func (w weighing) Disk(p process.ID) time.Duration {
	w[p-1].Forced++
	return prompt{}.Disk(p)
}

func (weighing) Survives(p process.ID, inFlight int) int { return prompt{}.Survives(p, inFlight) }
