package flawed

import (
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/generalized"
	"paxon/tob"
)

// ofSeals are flaws between a stable message and its delivery.
func ofSeals() []Composition {
	undelivered := []string{generalized.Delivery}
	return []Composition{{
		Flaw: flaw("generalized-stable-again", "a delivered command becomes stable again", "trap Q32",
			undelivered),
		Variant: unasked(func(sequence, last uint64) bool { return sequence <= last }),
	}, {
		Flaw: flaw("generalized-overtakes", "a command is appended and stable before its predecessor",
			"trap Q32", undelivered),
		Variant: withTap(unasked(func(sequence, last uint64) bool { return sequence > last+1 }),
			func(t *tap) tapper { return overtaking{t, map[process.ID]generalized.Offer{}} }),
		Processes: 3,
	}, {
		Flaw: flaw("generalized-seal-drops", "a seal keeps only the commands that the leader has learned",
			"trap Q32", undelivered),
		Variant: preordered(func(parts *tob.Parts) { parts.Preorder = restless{parts.Preorder} }),
	}, {
		Flaw: flaw("generalized-table-forgets", "a full table forgets a client within an epoch", "trap Q32",
			undelivered),
		Variant: eagerTable(), Processes: 5,
	}}
}

// preordered is Generalized Paxos with a change between the season and the broadcast.
func preordered(change func(parts *tob.Parts)) seasons.Variant {
	s := generalized.Season(generalized.Config{})
	v := s.Apply(onBroadcast(seasons.Paxos(), func(_ *seasons.Host, parts *tob.Parts) { change(parts) }))
	v.Name = s.String()
	return v
}

// unasked makes some learned messages stable without asking the table of clients. They are picked by their
// sequence, and by the last stable one of their client.
func unasked(picks func(sequence, last uint64) bool) seasons.Variant {
	return preordered(func(parts *tob.Parts) {
		if parts.Stable != nil {
			b := bypass{parts.Preorder, parts.Stable, picks, map[tob.Client]uint64{}}
			parts.Preorder, parts.Stable = b, b.note
		}
	})
}

type bypass struct {
	tob.Preorder
	stable func(m tob.Broadcast)
	picks  func(sequence, last uint64) bool
	last   map[tob.Client]uint64
}

func (b bypass) note(m tob.Broadcast) {
	b.last[m.Client] = m.Sequence
	b.stable(m)
}

// Learned looks at the first message only: the broadcast has seen all before it.
func (b bypass) Learned(epoch register.Instance) []tob.Broadcast {
	all := b.Preorder.Learned(epoch)
	if len(all) > 0 && b.picks(all[0].Sequence, b.last[all[0].Client]) {
		b.stable(all[0])
	}
	return all
}

// restless drops the choice of a seal.
type restless struct{ tob.Preorder }

func (r restless) Plan(e tob.Epoch, leads bool) tob.Plan {
	plan := r.Preorder.Plan(e, leads)
	plan.Rest = nil
	return plan
}

// eagerTable is Generalized Paxos with the table of clients that all other variants have. The broadcast picks
// its table at construction, so it gets the Preorder afterwards. A restart needs the Preorder to read its
// checkpoint, and is sound.
func eagerTable() seasons.Variant {
	s, v := generalized.Season(generalized.Config{Commands: 8}), seasons.Paxos()
	sound := v.Broadcast
	v.Name, v.Broadcast = s.String(), func(h seasons.Host, parts tob.Parts) *tob.TOB {
		if h.Incarnation > 1 {
			return sound(h, parts)
		}
		preorder := belated{parts.Preorder}
		parts.Preorder = nil
		t := sound(h, parts)
		t.Preorder = preorder
		return t
	}
	return s.Apply(v)
}

// belated learns nothing in the first epoch, for which such a broadcast has no state. That alone is safe.
type belated struct{ tob.Preorder }

func (b belated) Learned(epoch register.Instance) []tob.Broadcast {
	if all := b.Preorder.Learned(epoch); epoch > 1 {
		return all
	}
	return nil
}
