package main

import "paxon/machine"

// repeat is the verb that version 2 adds. It is add for a task that is due again after each request.After.
const repeat = "repeat"

// recurring is version 2 of the machine.
type recurring struct{ schedule }

// Apply behaves as version 1 does, until all replicas have version 2. A task makes up for runs that are late.
func (m recurring) Apply(c machine.Command) []byte {
	if c.Version < 2 {
		return m.schedule.Apply(c)
	}
	switch q := decode(c.Bytes); q.Verb {
	case repeat:
		return encode(m.add(task{Name: q.Name, Every: q.After}, c.Time, q.After))
	case finish:
		due := m.next(c.Time).Due
		t := m.finish(c.Time)
		if t.Every > 0 {
			t.Due = due.Add(t.Every)
			m.schedule[t.Name] = t
		}
		return encode(result{Task: t})
	default:
		return m.schedule.Apply(c)
	}
}
