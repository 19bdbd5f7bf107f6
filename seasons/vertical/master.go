package vertical

import (
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// master is one key of CASPaxos: a register that a change reads and then writes, at majorities.
type master struct {
	registers *register.Registers
	self      process.ID
	handover  *handover
	ahead     register.Instance // Limits.Ahead

	earlier lineage // The value that the last change has read.
	chosen  members // Of the quorum of that read.
}

// key is the instance of the master's only register.
const key = 1

func newMaster(h seasons.Host, net retransmit.Net[Master]) seasons.Receiver[Master] {
	p, all := seasons.Meet[proposer](h), net.All()
	m := &p.master
	m.self = net.Self()
	m.handover, m.ahead = &p.handover, register.Instance(h.Options.Limits.Ahead)
	disk := masterDisk{process.DiskOf[MasterCopy](h.Store, 0)}
	m.registers = register.New(masterNet{net, m.handover}, disk, register.Config{
		Members: func(register.Instance) []process.ID { return all }, Ahead: 1, Enough: m.enough,
	})
	return m
}

// enough is the rule of majorities. It also chooses the members among the first that answer a read.
func (m *master) enough(reading bool, all, acked []process.ID) bool {
	enough := len(acked) >= process.Majority(len(all))
	if enough && reading {
		m.chosen = choose(m.self, acked, len(all))
	}
	return enough
}

// add is the change x → x + members, in ballot k. It ends the change in flight. Done gets x and the members,
// or the ballot that has won.
func (m *master) add(k register.Round, done func(earlier lineage, m members, higher register.Round)) {
	r := m.registers.At(key)
	r.Read(turn(k, 0), func(x register.Value, ok bool, higher register.Round) {
		if !ok {
			done("", "", ballot(higher))
			return
		}
		m.earlier = lineage(x)
		r.Write(turn(k, 0), register.Value(m.earlier.with(m.chosen)), func(_ bool, higher register.Round) {
			done(m.earlier, m.chosen, ballot(higher))
		})
	})
}

// complete is the change x → members, unless a higher ballot has read x. No round lies between the two turns
// of k, so it needs no read. If it aborts, the next epoch only has more copies to ask.
func (m *master) complete(k register.Round, chosen members) {
	m.registers.At(key).Write(turn(k, 1), register.Value(chosen), func(bool, register.Round) {})
}

// turn is the round of the first or second change of a ballot. As in package caspaxos, the last field of a
// round counts the operations of its process.
func turn(k register.Round, second uint32) register.Round {
	k.Incarnation = k.Incarnation<<32 | process.Incarnation(2*uint32(k.Number)+second)
	return k
}

// ballot is the inverse of turn.
func ballot(k register.Round) register.Round {
	k.Incarnation >>= 32
	return k
}

// Receive rejects a GET while this process lags so far that it would reject the sender's WRITEs. So the
// process does not become a member.
func (m *master) Receive(from process.ID, message Master) bool {
	if message.Next >= m.handover.next+m.ahead {
		return false
	}
	of, known := message.unwrap()
	return !known || m.registers.Receive(from, of)
}

func (m *master) Restarted(p process.ID) { m.registers.Restarted(p) }

// masterNet is the links of the master's register.
type masterNet struct {
	retransmit.Net[Master]
	handover *handover
}

func (n masterNet) Send(to process.ID, m register.Message) { n.Net.Send(to, wrap(m)) }

func (n masterNet) SSend(to process.ID, m register.Message) retransmit.Ticket {
	wrapped := wrap(m)
	if wrapped.Kind == Get {
		wrapped.Next = n.handover.next
	}
	return n.Net.SSend(to, wrapped)
}

// masterDisk is the storage of the master's register.
type masterDisk struct{ process.Disk[MasterCopy] }

func (d masterDisk) Put(key uint64, c register.Copy, done func()) {
	d.Disk.Put(key, MasterCopy(c), done)
}

func (d masterDisk) Stored(yield func(key uint64, c register.Copy) bool) {
	d.Disk.Stored(func(key uint64, c MasterCopy) bool { return yield(key, register.Copy(c)) })
}
