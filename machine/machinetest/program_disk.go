package machinetest

import (
	"slices"

	"paxon/machine/internal/shape"
	"paxon/machine/state"
)

// In the cluster of a run, a Durable machine gets one command in each ApplyAll, and an empty disk at each
// start. A real replica gives it batches, and restarts it on its disk. Two replays of the run do so too.

// hidesDurable returns the failure of a program whose machine has a disk, and is not Durable.
func (s *subject) hidesDurable() *Failure {
	f := s.experiment(nil, func(r *reference) *finding {
		if s.Reopen == nil {
			return hiddenDurable("New", r.machine.Machine)
		}
		return notDurable("New", r.machine.Machine)
	})
	if f == nil {
		return nil
	}
	return &Failure{Seed: s.FirstSeed, Mistake: f.mistake, Detail: "The program " + f.detail}
}

// hiddenDurable finds a wrapper that machine.Open would refuse.
func hiddenDurable(from string, m state.Machine) *finding {
	hidden := shape.Hidden[state.Machine, state.Durable](m)
	if hidden == nil {
		return nil
	}
	return found(HidesDurable, "has a wrapper that hides Durable: %s returns a %T, which holds a %v.",
		from, m, hidden)
}

func notDurable(from string, m state.Machine) *finding {
	if _, is := m.(state.Durable); is {
		return nil
	}
	return found(HidesDurable, "has Reopen, but %s returns a %T: expected a machine.Durable.", from, m)
}

// replayOnDisk gives the commands of the run to a Durable machine in batches, and to another with restarts.
func (r *run) replayOnDisk() *finding {
	choice := r.plan.seed % 4
	batches := inBatches(r.commands, []int{2, 3, 8, len(r.commands)}[choice])
	singly := r.subject.reference()
	defer singly.machine.close()
	for _, c := range slices.Concat(batches...) {
		singly.extend(c)
	}
	f := singly.with(false, func(m *specimen) *finding { return singly.followBatches(m, batches) })
	if f != nil || r.Reopen == nil {
		return f
	}
	return singly.with(false, func(peer *specimen) *finding {
		return singly.with(false, func(m *specimen) *finding {
			replay := restarts{reference: singly, machine: m, peer: peer, outcome: &r.outcome}
			return replay.play(1<<choice, r.plan.seed/4)
		})
	})
}

// inBatches merges so many instances of a version into each batch. The commands of a batch get the instance
// of its first one. They keep their times and terms, which also vary within a real batch.
func inBatches(commands []command, instances int) (batches [][]command) {
	merged := 0
	for i, c := range commands {
		if i == 0 || c.At.Instance != commands[i-1].At.Instance {
			merged++
		}
		if i == 0 || merged > instances || c.Version != commands[i-1].Version {
			batches, merged = append(batches, []command{c}), 1
			continue
		}
		batch := &batches[len(batches)-1]
		c.At = (*batch)[len(*batch)-1].At
		c.At.Offset++
		*batch = append(*batch, c)
	}
	return batches
}

// followBatches gives a machine all commands, and compares it after each batch.
func (r *reference) followBatches(m *specimen, batches [][]command) *finding {
	for _, batch := range batches {
		_, f := r.advanceBy(m, len(batch))
		if f == nil {
			continue
		}
		if len(batch) == 1 {
			return blame(f, MissesBatch, "gets %s after larger batches, and", batch[0].name)
		}
		return blame(f, MissesBatch, "gets %s to %s in one ApplyAll, and",
			batch[0].name, batch[len(batch)-1].name)
	}
	return nil
}

// advanceBy gives a Durable machine its next commands in one ApplyAll, and compares it.
func (r *reference) advanceBy(m *specimen, commands int) (mark []byte, f *finding) {
	var batch []state.Command
	for _, c := range r.commands[m.applied:][:commands] {
		batch = append(batch, c.Command)
	}
	results, mark := state.DriveBatch(m.durable(), batch...)
	for _, result := range results {
		if f := r.compareResult(m.applied, result); f != nil {
			return nil, f
		}
		m.applied++
	}
	return mark, r.compare(m)
}

func (m *specimen) durable() state.Durable {
	d, _ := m.Machine.(state.Durable)
	return d
}
