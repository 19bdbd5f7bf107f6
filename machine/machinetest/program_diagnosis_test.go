package machinetest_test

import (
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/machinetest"
)

// diagnosed returns the failure of a machine that counts three words.
func diagnosed[M machine.Machine](t *testing.T, commands int, empty func() M) *machinetest.Failure {
	t.Helper()
	f := machinetest.Find(t, machinetest.Program[M]{
		New: empty, Seeds: 100, Commands: commands,
		Command: func(r *rand.Rand, _ M) []byte { return []byte{"abc"[r.IntN(3)]} },
	})
	require.NotNil(t, f)
	return f
}

// idling forgets its words after an hour without a command, by the local clock.
type idling struct {
	words
	last time.Time
}

func (m *idling) Apply(c machine.Command) []byte {
	if !m.last.IsZero() && time.Since(m.last) > time.Hour {
		clear(m.words)
	}
	m.last = time.Now()
	return m.words.Apply(c)
}

// aging counts anew for each day since its start.
type aging struct {
	words
	started time.Time
}

func (m *aging) Apply(c machine.Command) []byte {
	c.Bytes = append(c.Bytes, byte(time.Since(m.started)/(24*time.Hour)))
	return m.words.Apply(c)
}

func TestTheDiagnosisWaitsAsLongAsARun(t *testing.T) {
	f := diagnosed(t, 0, func() *idling { return &idling{words: words{}} })
	require.Equal(t, machinetest.ReadsClock, f.Mistake, "a long pause")
	f = diagnosed(t, 200, func() *aging { return &aging{words{}, time.Now()} })
	require.Equal(t, machinetest.ReadsClock, f.Mistake, "a long run")
}

// expiring refuses a commit that comes over an hour after its begin, by the local clock.
type expiring struct {
	words
	began time.Time
}

func (m *expiring) isOpen() bool { return m.words["begin"] > m.words["commit"] }

func (m *expiring) Apply(c machine.Command) []byte {
	expired := m.isOpen() && string(c.Bytes) == "commit" && time.Since(m.began) > time.Hour
	m.began = time.Now()
	if expired {
		return append(m.words.Apply(c), " has expired"...)
	}
	return m.words.Apply(c)
}

func (m *expiring) Restore(r io.Reader) error {
	m.began = time.Now()
	return m.words.Restore(r)
}

// summing leaves its total out of the image.
type summing struct {
	words
	total  byte
	closed bool
}

func (m *summing) Apply(c machine.Command) []byte {
	m.total++
	return append(m.words.Apply(c), m.total)
}

func (m *summing) Close() error {
	m.closed = true
	return nil
}

func TestNoFieldIsBlamedForWhatCloseDoes(t *testing.T) {
	f := diagnosed(t, 0, func() *summing { return &summing{words: words{}} })
	require.ErrorContains(t, f, "These fields are wrong after Restore: total.")
}

// dating notes at each Restore whether its image is older than a minute, by the local clock.
type dating struct {
	words
	stale bool
}

func (m *dating) Apply(c machine.Command) []byte { return fmt.Append(m.words.Apply(c), m.stale) }

func (m *dating) Snapshot() (machine.Image, error) {
	dated := maps.Clone(m.words)
	dated["second"] = int(time.Now().Unix())
	return dated.Snapshot()
}

func (m *dating) Restore(r io.Reader) error {
	err := m.words.Restore(r)
	m.stale = time.Since(time.Unix(int64(m.words["second"]), 0)) > time.Minute
	delete(m.words, "second")
	return err
}

func TestAFieldIsBlamedAfterALateRestore(t *testing.T) {
	f := diagnosed(t, 0, func() *dating { return &dating{words: words{}} })
	require.Equal(t, machinetest.ReadsClock, f.Mistake)
	require.ErrorContains(t, f, "These fields are wrong after Restore: stale.")
}
