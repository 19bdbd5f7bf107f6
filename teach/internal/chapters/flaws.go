package chapters

import (
	"slices"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

type (
	links   = retransmit.Net[register.Message]
	outcome = func(v register.Value, ok bool, higher register.Round)
)

// withRegisters puts a wrapper around the registers of a variant.
func withRegisters(
	v seasons.Variant, wrap func(h seasons.Host, net links, sound register.Array) register.Array,
) seasons.Variant {
	sound := v.Registers
	v.Registers = func(h seasons.Host, net links, c register.Config) register.Array {
		return wrap(h, net, sound(h, net, c))
	}
	return v
}

// withoutRead replaces consensus by one that only writes.
func withoutRead(v seasons.Variant) seasons.Variant {
	v.Consensus = func(_ seasons.Host, r register.Array, _ register.Config) consensus.Array {
		return writers{consensus.New(r), r}
	}
	return v
}

type writers struct {
	consensus.Array
	registers register.Array
}

func (w writers) At(l register.Instance) consensus.Consensus { return writer{w.registers.At(l)} }

type writer struct{ register.Register }

func (w writer) Propose(k register.Round, v register.Value, done outcome) {
	consensus.Write(w.Register, k, v, done)
}

// withoutPromise replaces the registers by ones that answer a read, and do not remember its round.
func withoutPromise(v seasons.Variant) seasons.Variant {
	return withRegisters(v, func(h seasons.Host, net links, sound register.Array) register.Array {
		return &reporter{sound, net, stored(h)}
	})
}

// stored is the copy of the first instance that survived the last crash.
func stored(h seasons.Host) (first register.Copy) {
	seasons.CopiesOf[register.Copy](h).Stored(func(_ uint64, c register.Copy) bool {
		first = c
		return false
	})
	return first
}

// reporter has one instance.
type reporter struct {
	register.Array
	net  links
	last register.Copy
}

func (r *reporter) Receive(from process.ID, m register.Message) bool {
	if read, is := m.(register.Read); is && r.last.Written.Less(read.Round) {
		r.net.SSend(from, report(read.Round, r.last))
		return true
	}
	if write, is := m.(register.Write); is && r.last.Written.Less(write.Round) {
		r.last = register.Copy{Written: write.Round, Value: write.Value}
	}
	return r.Array.Receive(from, m)
}

func report(k register.Round, c register.Copy) register.AckRead {
	return register.AckRead{Instance: 1, Round: k, Written: c.Written, Value: c.Value}
}

// withFirstReport replaces the registers by ones whose read returns the first value that is reported.
func withFirstReport(v seasons.Variant) seasons.Variant {
	return withRegisters(v, func(_ seasons.Host, _ links, sound register.Array) register.Array {
		return &hasty{Array: sound}
	})
}

// hasty has one instance.
type hasty struct {
	register.Array
	found []register.Round // The reads that have got a value.
}

func (h *hasty) Receive(from process.ID, m register.Message) bool {
	ack, is := m.(register.AckRead)
	switch {
	case !is || ack.Written.IsZero():
	case slices.Contains(h.found, ack.Round):
		m = report(ack.Round, register.Copy{})
	default:
		h.found = append(h.found, ack.Round)
	}
	return h.Array.Receive(from, m)
}

// keeping replaces consensus by one in which each acceptor keeps the first value that reaches it.
func keeping(v seasons.Variant) seasons.Variant {
	v = withRegisters(v, func(h seasons.Host, net links, sound register.Array) register.Array {
		seasons.Meet[keeper](h).net = net
		return sound
	})
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		k := seasons.Meet[keeper](h)
		k.Array, k.config, k.kept = consensus.New(r), c, stored(h)
		k.disk, k.votes = seasons.CopiesOf[register.Copy](h), map[string][]process.ID{}
		return k
	}
	return v
}

// keeper has one instance, and proposes once. It answers a WRITE with the value that it keeps.
type keeper struct {
	consensus.Array
	net    links
	disk   process.Disk[register.Copy]
	config register.Config

	kept  register.Copy
	votes map[string][]process.ID // By value.
	done  outcome
}

func (k *keeper) At(register.Instance) consensus.Consensus { return k }

func (k *keeper) Cancel() { k.done = nil }

func (k *keeper) Propose(round register.Round, v register.Value, done outcome) {
	k.done = done
	for _, p := range k.config.Members(1) {
		k.net.SSend(p, register.Write{Instance: 1, Round: round, Value: v})
	}
}

func (k *keeper) Receive(from process.ID, m register.Message) bool {
	switch m := m.(type) {
	case register.Write:
		if k.kept.Written.IsZero() {
			k.kept = register.Copy{Written: m.Round, Value: m.Value}
		}
		k.disk.Put(1, k.kept, func() { k.net.SSend(from, report(m.Round, k.kept)) })
	case register.AckRead:
		v := string(m.Value)
		k.votes[v] = append(k.votes[v], from)
		if done := k.done; done != nil && k.config.Quorum(1, false, k.votes[v]...) {
			k.Cancel()
			done(m.Value, true, register.Round{})
		}
	}
	return true
}
