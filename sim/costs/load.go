package costs

import (
	"fmt"
	"reflect"
	"time"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// Load is the work of one process for each message that the leader broadcasts in a stable period.
type Load struct {
	// Copies is how many times it sends the payload to another process, in messages of any type. These are
	// nearly all of its bytes. A share of the payload counts as a fraction.
	Copies float64
	// CopiesReceived is the same for what it gets from other processes.
	CopiesReceived float64
	// Sent and Received are its messages to and from other processes, of all types that Count counts.
	Sent, Received float64
	Forced         float64 // Its forced logs, those of checkpoints included.
}

// padding is the length of a payload in the first run of Loads. The second run has twice that.
const padding = 256

// Loads counts the load of each process, by ID − 1. It takes a checkpoint after every few messages.
func Loads(v seasons.Variant, processes int) ([]Load, error) {
	// Only the copies of a payload grow with it. Headers, hashes and signatures are the same in both runs.
	short, err := weigh(v, processes, padding)
	if err != nil {
		return nil, err
	}
	long, err := weigh(v, processes, 2*padding)
	if err != nil {
		return nil, err
	}
	loads := make([]Load, processes)
	for i, w := range short {
		loads[i] = Load{
			Copies:         (long[i].bytesSent - w.bytesSent) / padding / counted,
			CopiesReceived: (long[i].bytesReceived - w.bytesReceived) / padding / counted,
			Sent:           w.sent / counted,
			Received:       w.received / counted,
			Forced:         w.forced / counted,
		}
	}
	return loads, nil
}

// weigh adds up what each process does for the counted messages, whose payloads have a length.
func weigh(v seasons.Variant, processes, length int) (weighing, error) {
	sums := make(weighing, processes)
	w := sim.NewWorld(processes, sums)
	m, o := sim.NewMonitor(w), options(Config{Variant: v, Processes: processes, Window: 1})
	o.Limits.CheckpointBatches, o.Limits.Clients = counted/4, counted
	w.Build = m.Build(share(v, w, prompt{}), o)
	settle(w)
	r := &run{world: w, monitor: m, broadcaster: broadcaster(w, v.Roles, true), length: length}
	for _, messages := range []int{2, counted} { // The first ones start the leader.
		clear(sums)
		r.load(1, messages)
		w.Until(w.Now() + quietTime)
	}
	if m.Demand(); m.Violation() != nil {
		return nil, fmt.Errorf("no stable period: %w", m.Violation())
	}
	return sums, r.refused
}

// weight is what one process has done.
type weight struct{ sent, received, bytesSent, bytesReceived, forced float64 }

// weighing is the driver prompt, and adds up the weight of each process.
type weighing []weight

func (w weighing) Message(from, to process.ID, p retransmit.Packet) []time.Duration {
	if from != to && !periodic(p) {
		sender, receiver := &w[from-1], &w[to-1]
		bytes := float64(bytesIn(reflect.ValueOf(p.Body)))
		sender.sent++
		sender.bytesSent += bytes
		receiver.received++
		receiver.bytesReceived += bytes
	}
	return prompt{}.Message(from, to, p)
}

// bytesIn is the length of all strings and byte slices in a message.
func bytesIn(v reflect.Value) (sum int) {
	switch kind := v.Kind(); {
	case kind == reflect.String, kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		return v.Len()
	case kind == reflect.Pointer, kind == reflect.Interface:
		return bytesIn(v.Elem())
	case kind == reflect.Slice, kind == reflect.Array:
		for i := range v.Len() {
			sum += bytesIn(v.Index(i))
		}
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			sum += bytesIn(field)
		}
	}
	return sum
}

func (w weighing) Disk(p process.ID) time.Duration {
	w[p-1].forced++
	return prompt{}.Disk(p)
}

func (weighing) Survives(p process.ID, inFlight int) int { return prompt{}.Survives(p, inFlight) }
