package explore

import (
	"slices"

	machine "paxon/machine/state"
	"paxon/process"
)

// The calls and the losses that scenes are made of.

func onReplica(name string, do func(r *replicated)) Call {
	return Call{name, func(h *Host) { do(replicatedOf(h)) }}
}

func tick() Call { return onReplica("tick", (*replicated).tick) }

func giveUp() Call { return onReplica("give up its fetch", func(r *replicated) { r.giveUp.Value() }) }

func damage() Call { return onReplica("damage its image", func(r *replicated) { r.replica.Damage() }) }

func heartbeat() Call {
	return onReplica("send a heartbeat", func(r *replicated) { r.beat(r.host) })
}

func elect(p process.ID) Call {
	return Call{"elect " + p.String(), func(h *Host) {
		h.leader = p
		h.trace.lead(h)
	}}
}

func enter(name string, t machine.Ticket, command string) Call {
	return onReplica(name, func(r *replicated) {
		r.replica.Submit([]machine.Entry{{Ticket: t, Command: []byte(command)}}, nil)
	})
}

func submit(command string) Call { return enter("submit "+command, machine.Ticket{}, command) }

func campaign() Call { return onReplica("call Lead", func(r *replicated) { r.replica.Campaign() }) }

func submitInTerm(command string) Call {
	return onReplica("submit "+command+" in its term", func(r *replicated) {
		r.replica.Submit([]machine.Entry{machine.InTerm(r.replica.Term(), []byte(command))}, nil)
	})
}

// openSession must be the first entry of a run.
func openSession() Call { return enter("open the session", machine.Ticket{Nonce: 1}, "") }

// attempt submits the first command of that session.
func attempt() Call {
	return enter("submit s in the session", machine.Ticket{Session: 1, Nonce: 1, Sequence: 1}, "s")
}

// acts makes the same call at some processes, one after the other.
func acts(lost loss, c Call, at ...process.ID) (script []Act) {
	for _, p := range at {
		script = append(script, Act{Process: p, Do: c.Do, Lost: lost})
	}
	return script
}

// loss returns true for the messages that never arrive.
type loss = func(from, to process.ID, m process.Message) bool

func all(_, _ process.ID, _ process.Message) bool { return true }

// apart loses the messages from and to a process.
func apart(p process.ID) loss {
	return func(from, to process.ID, _ process.Message) bool { return from == p || to == p }
}

// deaf loses the messages to a process.
func deaf(p process.ID) loss {
	return func(_, to process.ID, _ process.Message) bool { return to == p }
}

// only narrows a loss to the messages of type M.
func only[M any](lost loss) loss {
	return func(from, to process.ID, m process.Message) bool {
		_, typed := m.(M)
		return typed && lost(from, to, m)
	}
}

func either(losses ...loss) loss {
	return func(from, to process.ID, m process.Message) bool {
		return slices.ContainsFunc(losses, func(lost loss) bool { return lost(from, to, m) })
	}
}
