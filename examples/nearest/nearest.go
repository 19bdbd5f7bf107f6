package nearest

import (
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// Season makes the process lead that has the shortest round trip to a quorum.
func Season() seasons.Season {
	return seasons.Season{
		Name: "nearest", Assumes: "that round trips take as long later as when a process starts",
		Apply: func(v seasons.Variant) seasons.Variant {
			detector := v.Omega
			v.Omega = func(
				h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
			) omega.Part {
				m := seasons.Meet[meter](h)
				hooks.Cost = func(p process.ID) uint64 { return ^m.speeds[p] }
				return detector(h, net, c, hooks.WithTeller("nearest", m))
			}
			own := seasons.OwnPart[probe]{Name: "nearest", Messages: []probe{{}}, New: newMeter}
			v.Own = append(slices.Clip(v.Own), own)
			return v
		},
	}
}

// rounds is how many round trips are measured, one after the other. Each new cost may move the leader, so
// the measuring ends soon after the start.
const rounds = 16

// probe is a question, or the answer to it.
type probe struct {
	Round  uint64
	Answer bool
}

func (p probe) String() string { return fmt.Sprintf("PROBE(%d,answer=%v)", p.Round, p.Answer) }

// meter measures how long a quorum takes to answer.
type meter struct {
	host     seasons.Host
	net      retransmit.Net[probe]
	round    uint64
	answered []process.ID          // In this round.
	took     uint64                // Milliseconds of all rounds so far.
	speeds   map[process.ID]uint64 // Of each process: round trips in 1000 s, 0 until it has told.
}

func newMeter(h seasons.Host, net retransmit.Net[probe]) seasons.Receiver[probe] {
	m := seasons.Meet[meter](h)
	m.host, m.net, m.speeds = h, net, map[process.ID]uint64{}
	h.Clock.After(0, m.tick)
	return m
}

func (m *meter) tick() {
	if m.round == rounds {
		m.speeds[m.net.Self()] = rounds * 1_000_000 / m.took
		return
	}
	if m.took%10 == 0 { // At first, and again if messages get lost.
		m.ask()
	}
	m.took++
	m.host.Clock.After(time.Millisecond, m.tick)
}

func (m *meter) ask() {
	for _, p := range m.net.All() {
		m.net.Send(p, probe{Round: m.round})
	}
}

// Receive answers a question. After answers from a quorum, the next round begins.
func (m *meter) Receive(from process.ID, p probe) bool {
	if !p.Answer {
		m.net.Send(from, probe{p.Round, true})
	} else if p.Round == m.round && m.round < rounds && !slices.Contains(m.answered, from) {
		m.answered = append(m.answered, from)
		if m.host.Enough.Both(m.net.All(), m.answered) {
			m.round, m.answered = m.round+1, nil
			m.ask()
		}
	}
	return true
}

func (m *meter) Restarted(process.ID) {}

func (m *meter) Tell() []byte { return binary.AppendUvarint(nil, m.speeds[m.net.Self()]) }

func (m *meter) Hear(from process.ID, told []byte) { m.speeds[from], _ = binary.Uvarint(told) }
