package torture

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/client/clienttest"
	"paxon/cmd/paxon/cluster"
	"paxon/process"
)

const (
	testConfig  = "cluster: demo\nprocess: 1\nvariant: paxos\npeers:\n  1: a:1\n  2: b:1\n  3: c:1\n"
	testStorage = "what is stored"
)

func (m *fakeMachine) End() error {
	m.Kill()
	return nil
}

func (m *fakeMachine) Fill(uint64) error {
	m.Kill() // As a process does that cannot write.
	return nil
}

// strict gives processes files, and has them refuse to start when those are changed; says makes of a
// change the reason they give.
func (f *fake) strict(t *testing.T, config *Config, says func(path string) error) {
	t.Helper()
	dir := t.TempDir()
	config.Files = func(id process.ID) Files {
		own := filepath.Join(dir, fmt.Sprint(uint64(id)))
		return Files{Storage: own, Config: own + ".yaml"}
	}
	for id := range process.ID(config.Processes) {
		files := config.Files(id + 1)
		require.NoError(t, os.Mkdir(files.Storage, 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(files.Storage, "log"), []byte(testStorage), 0o600))
		require.NoError(t, os.WriteFile(files.Config, []byte(testConfig), 0o600))
	}
	config.Start = func(ctx context.Context, id process.ID) (Machine, error) {
		files := config.Files(id)
		for path, whole := range map[string]string{
			filepath.Join(files.Storage, "log"): testStorage, files.Config: testConfig,
		} {
			if now, err := os.ReadFile(path); err != nil || string(now) != whole {
				if err := says(path); err != nil {
					return nil, &cluster.DiedError{Process: id, Err: err}
				}
			}
		}
		return f.start(ctx, id)
	}
}

// TestStartsEdited has processes that do not mind another configuration.
func TestStartsEdited(t *testing.T) {
	f := newFake(t)
	config := f.config(Edit)
	config.Duration = 2 * longestGap
	f.strict(t, &config, func(string) error { return nil })
	_, err := Round(t.Context(), config)
	var wrong *startError
	require.ErrorAs(t, err, &wrong)
	require.ErrorContains(t, err, "expected a refusal")
}

// TestRefusesWithoutName has processes that do not say where the damage is.
func TestRefusesWithoutName(t *testing.T) {
	f := newFake(t)
	config := f.config(Damage)
	config.Duration = 2 * longestGap
	f.strict(t, &config, func(string) error { return errors.New("checksum mismatch") })
	_, err := Round(t.Context(), config)
	var wrong *startError
	require.ErrorAs(t, err, &wrong)
	require.ErrorContains(t, err, "checksum mismatch: expected a reason that names ")
}

// TestForgotten has processes begin again with nothing after they ended in good order.
func TestForgotten(t *testing.T) {
	f := newFake(t)
	config := f.config(Restart)
	config.Duration = 3 * longestGap
	starts := map[process.ID]int{}
	f.each = func(m *clienttest.Member) {
		f.mu.Lock()
		defer f.mu.Unlock()
		if starts[m.ID]++; starts[m.ID] > 1 {
			m.Tamper(func(client.Delivery) []client.Delivery { return nil })
		}
	}
	_, err := Round(t.Context(), config)
	var forgotten *forgottenError
	require.ErrorAs(t, err, &forgotten)
	require.ErrorContains(t, err, "expected no less than it had shown")
}

// TestFiles changes files in all ways, and puts them back.
func TestFiles(t *testing.T) {
	dir := t.TempDir()
	files := Files{Storage: filepath.Join(dir, "1"), Config: filepath.Join(dir, "1.yaml")}
	require.NoError(t, os.MkdirAll(filepath.Join(files.Storage, "log"), 0o755))
	_, err := files.damage(rand.New(rand.NewPCG(1, 0)))
	require.ErrorIs(t, err, errNoFiles)
	segment := filepath.Join(files.Storage, "log", "1.seg")
	whole := bytes.Repeat([]byte("x"), 3*nearBeginning)
	require.NoError(t, os.WriteFile(segment, whole, 0o600))
	require.NoError(t, os.WriteFile(files.Config, []byte(testConfig), 0o600))
	damages, edits := map[string]bool{}, map[string]bool{}
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 0))
		damaged, err := files.damage(random)
		require.NoError(t, err)
		change := damaged.String()
		require.Contains(t, change, segment)
		now, err := os.ReadFile(segment)
		require.True(t, err != nil || !bytes.Equal(now, whole), change)
		require.NoError(t, damaged.putBack())
		now, err = os.ReadFile(segment)
		require.NoError(t, err)
		require.Equal(t, whole, now)
		damages[strings.Fields(change)[1]] = true

		change, restore, err := files.edit(random, 1)
		require.NoError(t, err)
		now, err = os.ReadFile(files.Config)
		require.NoError(t, err)
		require.NotEqual(t, testConfig, string(now), change)
		require.Contains(t, string(now), "  1: a:1\n", "its own line stays")
		require.NoError(t, restore())
		edits[change] = true
	}
	require.Len(t, damages, 4)
	require.Len(t, edits, 5, "%v", edits)
}
