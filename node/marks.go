package node

import (
	"paxon/internal/report"
	"paxon/node/storage"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
)

// marks exchanges with the peers how far each log is durable. A process tells its own mark after a heartbeat,
// if that has changed. The peer stores it, and tells it back in each greeting: see judgeCopy. So an idle
// cluster sends and writes nothing for marks. All methods run on the event loop.
type marks struct {
	host *running
	// tells says that the log has votes, and that a crash loses nothing before a mark.
	tells bool
	told  map[process.ID]storage.Mark // What each peer was told on its present connection.
}

func newMarks(host *running, v seasons.Variant) *marks {
	return &marks{
		host:  host,
		tells: v.Storage == seasons.Stable && !host.home.Storage.Unforced,
		told:  map[process.ID]storage.Mark{},
	}
}

// tell sends the mark to a peer, unless the peer has it.
func (m *marks) tell(to process.ID) {
	mark := m.host.storage.Mark()
	if !m.tells || mark.Segment == 0 || m.told[to] == mark {
		return
	}
	m.told[to] = mark
	body := report.Durable{Segment: mark.Segment, End: mark.End}
	m.host.links.Send(to, retransmit.Packet{From: mark.Incarnation, Body: body})
}

// hear notes the mark of a peer in one of its starts.
func (m *marks) hear(from process.ID, start process.Incarnation, d report.Durable) {
	m.host.storage.NoteMark(from, storage.Mark{Incarnation: start, Segment: d.Segment, End: d.End})
}

// connected makes the next heartbeat repeat the mark, which the last connection may have lost.
func (m *marks) connected(p process.ID) { delete(m.told, p) }
