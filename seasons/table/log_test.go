package table_test

import (
	"encoding/binary"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons/table"
)

// memory is three rows whose stores arrive at once. Package tabletest has those that do not.
type memory struct {
	counters [3][process.Counters]uint64
	rings    [3][32]byte
}

type rows struct {
	*memory
	self process.ID
}

var all = []process.ID{1, 2, 3}

func (r rows) Self() process.ID                      { return r.self }
func (r rows) All() []process.ID                     { return all }
func (r rows) Size() int                             { return len(r.rings[0]) }
func (r rows) Store(counter int, v uint64)           { r.counters[r.self-1][counter] = v }
func (r rows) Load(p process.ID, counter int) uint64 { return r.counters[p-1][counter] }
func (r rows) Write(at int, b []byte)                { copy(r.rings[r.self-1][at:], b) }
func (r rows) Read(p process.ID, at int, b []byte)   { copy(b, r.rings[p-1][at:]) }

func (m *memory) logs() (logs []*table.Log) {
	for _, p := range all {
		logs = append(logs, table.New(rows{m, p}, nil))
	}
	return logs
}

// settle polls until nothing changes. It reads and releases all entries.
func settle(logs ...*table.Log) {
	for changed := true; changed; {
		changed = false
		for _, l := range logs {
			changed = l.Poll() || changed
			for _, ok := l.Next(); ok; _, ok = l.Next() {
				changed = true
			}
			l.Release(l.Cursor())
		}
	}
}

func TestEpochsGoRound(t *testing.T) {
	logs := new(memory).logs()
	require.Zero(t, logs[0].Leader())
	for _, step := range [][2]uint64{{2, 2}, {2, 2}, {1, 4}, {3, 6}, {1, 7}} {
		l := logs[step[0]-1]
		l.Lead()
		settle(logs...)
		require.True(t, l.Leads())
		require.Equal(t, step, [2]uint64{uint64(logs[1].Leader()), logs[1].Epoch()})
	}
}

func TestAppendTakesWhatFits(t *testing.T) {
	logs := new(memory).logs()
	longest := make([]byte, table.MaxPayload(32))
	logs[0].Lead()
	require.Zero(t, logs[0].Append(longest), "no majority has promised")
	settle(logs...)
	require.Zero(t, logs[1].Append(longest), "a follower")
	require.Zero(t, logs[0].Append(make([]byte, len(longest)+1)), "too long")
	require.Equal(t, 2, logs[0].Append(longest, longest, longest))
	settle(logs[0], logs[1])
	require.Equal(t, 1, logs[0].Append(longest, longest), "the last released entry stays")

	for logs[2].Poll() {
	}
	e, _ := logs[2].Next()
	require.Equal(t, table.Entry{At: 16, Payload: longest, Missed: 16}, e)
}

func TestADecisionAllocatesNothing(t *testing.T) {
	logs, payload := new(memory).logs(), []byte("abc")
	logs[0].Lead()
	settle(logs...)
	require.Zero(t, testing.AllocsPerRun(100, func() {
		logs[0].Append(payload)
		settle(logs...)
	}))
	require.EqualValues(t, 101*7, logs[2].Decided())
}

// Any bytes in the rows end in a *CorruptError or in some log, never in a panic or an endless loop.
func FuzzRows(f *testing.F) {
	f.Add([]byte{1, 1, 10, 0, 0, 0, 1, 1, 10}, []byte{1, 0, 0, 0, 'a', 255, 255})
	f.Add([]byte{2, 1, 3, 9, 0, 0, 2, 2, 255, 0, 254}, []byte{0, 0, 0, 0, 9})
	f.Add([]byte{180, 180, 64, 0, 0, 0, 180, 180, 180, 170, 180, 180, 180, 180, 180, 0, 166, 180},
		[]byte{180, 180, 64})
	f.Fuzz(func(t *testing.T, counters, rings []byte) {
		var m memory
		for i, c := range counters[:min(len(counters), 18)] {
			m.counters[i/6][i%6] = uint64(int8(c)) // Also near the end of the numbers.
		}
		for i, b := range rings[:min(len(rings), 96)] {
			m.rings[i/32][i%32] = b
		}
		logs := m.logs()
		for i := range 60 {
			l := logs[i%3]
			if l.Poll(); i == 30 {
				l.Lead()
			}
			l.Append(binary.LittleEndian.AppendUint16(nil, uint16(i)))
			if e, ok := l.Next(); ok {
				require.Less(t, len(e.Payload), 32)
			}
			if l.Release(l.Cursor()); l.Err() != nil {
				require.ErrorContains(t, l.Err(), "begin with a new table")
			}
		}
	})
}
