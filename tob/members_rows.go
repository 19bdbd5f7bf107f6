package tob

import (
	"encoding/binary"
	"slices"
)

// A Checkpoint carries configurations in its first rows, 8 bytes in each Sequence. These rows have no
// client and instance 0, and their number of bytes as the offset. So every disk, snapshot and message that
// carries a Checkpoint has the members of its position, and records keep their released form.

const rowBytes = 8

// Edited reports whether the checkpoint carries configurations. A build that knows of none would take the
// wrong members, so a host must keep such a build from reading it.
func (c Checkpoint) Edited() bool { return len(c.Clients) > 0 && carries(c.Clients[0]) }

// Sound reports whether the configurations of a checkpoint from outside can be read.
func (c Checkpoint) Sound() bool {
	decided, _ := fromRows(c.Clients)
	_, _, ok := parseDecided(decided, Configuration{})
	return ok
}

func carries(s ClientState) bool { return s.Client == Client{} && s.Position.Instance == 0 }

func toRows(b []byte) (rows []ClientState) {
	for piece := range slices.Chunk(b, rowBytes) {
		var word [rowBytes]byte
		n := copy(word[:], piece)
		rows = append(rows,
			ClientState{Sequence: binary.LittleEndian.Uint64(word[:]), Position: Position{Offset: uint32(n)}})
	}
	return rows
}

// fromRows returns the bytes of the first rows, and the rows of clients.
func fromRows(rows []ClientState) (b []byte, rest []ClientState) {
	for ; len(rows) > 0 && carries(rows[0]); rows = rows[1:] {
		word := binary.LittleEndian.AppendUint64(nil, rows[0].Sequence)
		b = append(b, word[:min(rows[0].Position.Offset, rowBytes)]...)
	}
	return b, rows
}
