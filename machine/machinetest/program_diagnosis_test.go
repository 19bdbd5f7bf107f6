package machinetest_test

import (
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
