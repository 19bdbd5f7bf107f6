package machinetest_test

import (
	"encoding/binary"
	"fmt"
	"io"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/machinetest"
)

// quota counts the commands of the current day. Its results do not show the date.
type quota struct {
	day, used uint64
	now       func(c machine.Command) time.Time
	read      func(r io.Reader, p []byte) (int, error)
}

func (q *quota) Apply(c machine.Command) []byte {
	if today := uint64(q.now(c).Unix() / (24 * 60 * 60)); today != q.day {
		q.day, q.used = today, 0
	}
	q.used++
	return fmt.Append(nil, q.used)
}

func (q *quota) Snapshot() (machine.Snapshot, error) {
	state := [2]uint64{q.day, q.used}
	return func(w io.Writer) error { return binary.Write(w, binary.BigEndian, state) }, nil
}

func (q *quota) Restore(r io.Reader) error {
	var b [16]byte
	_, err := q.read(r, b[:])
	q.day, q.used = binary.BigEndian.Uint64(b[:]), binary.BigEndian.Uint64(b[8:])
	return err
}

func TestSimulateIsAsHardAsAReplica(t *testing.T) {
	find := func(q quota) *machinetest.Failure {
		return machinetest.Find(t, machinetest.Program[*quota]{
			New:     func() *quota { return new(q) },
			Command: func(*rand.Rand, *quota) []byte { return []byte("pay") },
			Show:    func(q *quota) string { return fmt.Sprint(q.used) },
			Seeds:   6, Commands: 8,
		})
	}
	agreed := func(c machine.Command) time.Time { return c.Time }
	local := func(machine.Command) time.Time { return time.Now() }
	require.Nil(t, find(quota{now: agreed, read: io.ReadFull}))
	require.Nil(t, find(quota{now: agreed, read: io.Reader.Read}))
	asBuffer := func(r io.Reader, p []byte) (int, error) { return r.(io.ReaderAt).ReadAt(p, 0) }
	for mistake, q := range map[machinetest.Mistake]quota{
		machinetest.ReadsClock: {now: local, read: io.ReadFull},
		machinetest.Fails:      {now: agreed, read: asBuffer},
	} {
		f := find(q)
		require.NotNil(t, f, mistake)
		require.Equal(t, mistake, f.Mistake)
	}
}
