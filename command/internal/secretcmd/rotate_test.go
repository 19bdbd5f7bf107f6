package secretcmd

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
	"paxon/node/secure"
	"paxon/process"
)

func newSecret(t *testing.T) secrets {
	t.Helper()
	content, err := secure.NewSecret()
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "new.pem")
	require.NoError(t, os.WriteFile(path, content, 0o600))
	s, err := read(path)
	require.NoError(t, err)
	return s
}

// machines stands for a cluster whose processes use their files at once. Each look checks that all of them
// could connect.
type machines struct {
	t         *testing.T
	dir       string
	old, next secrets
	silent    process.ID    // It answers late.
	delay     time.Duration // Of its answer.
	down      bool          // It is not connected.
}

func newMachines(t *testing.T) *machines {
	t.Helper()
	m := &machines{t: t, dir: t.TempDir(), old: newSecret(t), next: newSecret(t)}
	for p := range process.ID(3) {
		// Templates drop the last newline.
		require.NoError(t, os.WriteFile(m.path(p+1), []byte(strings.TrimSpace(m.old.text)), 0o600))
	}
	return m
}

func (m *machines) path(p process.ID) string { return filepath.Join(m.dir, p.String()) }

func (m *machines) look(at process.ID, within time.Duration) (clientcmd.Trusts, error) {
	all := clientcmd.Trusts{Asked: at, Of: map[process.ID]*secure.Trust{}}
	for p := range process.ID(3) {
		file, err := read(m.path(p + 1))
		if err != nil {
			return all, err
		}
		all.Of[p+1] = &file.Trust
	}
	if m.down {
		all.Disconnected = []process.ID{m.silent}
	}
	if m.down || within < m.delay && at != m.silent {
		all.Of[m.silent] = nil
	}
	return all, nil
}

// requireConnectable fails unless each file accepts the secret with which each other one signs.
func (m *machines) requireConnectable() {
	all, err := (&machines{dir: m.dir}).look(1, 0)
	require.NoError(m.t, err)
	for _, own := range all.Of {
		for _, other := range all.Of {
			require.Contains(m.t, own.Accepts, other.Signs)
		}
	}
}

// rotate runs the command on one machine for a minute at most.
func (m *machines) rotate(p process.ID) error {
	ctx, cancel := context.WithTimeout(m.t.Context(), time.Minute)
	defer cancel()
	return rotation{
		path: m.path(p), next: m.next, out: io.Discard, note: func(string, ...any) {},
		ask: func(_ context.Context, within time.Duration) (clientcmd.Trusts, error) {
			return m.look(p, within)
		},
	}.run(ctx)
}

func TestMachinesThatTakeTurnsCanAlwaysConnect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMachines(t)
		for _, turn := range []struct {
			at     process.ID
			awaits string
		}{
			{1, "p2, p3 must accept it"},
			{1, "p2, p3 must accept it"},
			{2, "p3 must accept it"},
			{3, "p1, p2 must sign with it"},
			{1, "p2 must sign with it"},
			{2, ""},
			{1, ""},
			{3, ""},
			{3, ""},
		} {
			if err := m.rotate(turn.at); turn.awaits == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, turn.awaits)
			}
			m.requireConnectable()
		}
		for p := range process.ID(3) {
			content, err := os.ReadFile(m.path(p + 1))
			require.NoError(t, err)
			require.Equal(t, m.next.text, string(content))
		}
	})
}

func TestAProcessThatDoesNotAnswerHoldsAllAtTheFirstStep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMachines(t)
		m.silent, m.down = 3, true
		var all errgroup.Group
		all.Go(func() error { return m.rotate(1) })
		all.Go(func() error { return m.rotate(2) })
		require.ErrorContains(t, all.Wait(), "no connection to p3: start or remove")
		file, err := read(m.path(1))
		require.NoError(t, err)
		require.Equal(t, m.old.Signs, file.Signs)
	})
}

func TestLateAnswersEndARotation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMachines(t)
		m.silent, m.delay = 3, 5*time.Second
		var all errgroup.Group
		for p := range process.ID(3) {
			all.Go(func() error { return m.rotate(p + 1) })
		}
		require.NoError(t, all.Wait())
	})
}

func TestNobodyIsToldToRemoveAConnectedProcess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newMachines(t)
		m.silent, m.delay = 3, time.Hour
		err := m.rotate(1)
		require.ErrorContains(t, err, "connected, but no answer yet of p3")
		require.NotContains(t, err.Error(), "remove")
	})
}

func TestAFileThatTheProcessDoesNotUseIsRefused(t *testing.T) {
	m := newMachines(t)
	other := filepath.Join(m.dir, "other")
	require.NoError(t, os.WriteFile(other, []byte(newSecret(t).text), 0o600))
	ask := func(context.Context, time.Duration) (clientcmd.Trusts, error) { return m.look(1, 0) }
	err := rotation{path: other, next: m.next, ask: ask}.run(t.Context())
	require.ErrorAs(t, err, new(*cli.UsageError))
	require.ErrorContains(t, err, "with which p1 signs")
}

func TestAReplacedFileKeepsItsOwnerModeAndLink(t *testing.T) {
	dir := t.TempDir()
	file, link := filepath.Join(dir, "file"), filepath.Join(dir, "link")
	require.NoError(t, os.WriteFile(file, []byte("old"), 0o600))
	require.NoError(t, os.Chmod(file, 0o440))
	require.NoError(t, os.Symlink(file, link))
	if os.Geteuid() == 0 { // Any other user can own only its own files.
		require.NoError(t, os.Chown(file, 1234, 5678))
	}
	describe := func() string {
		info, err := os.Stat(file)
		require.NoError(t, err)
		of := info.Sys().(*syscall.Stat_t)
		return fmt.Sprint(info.Mode(), of.Uid, of.Gid)
	}
	before := describe()
	require.NoError(t, replace(link, "new"))
	require.Equal(t, before, describe())
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, "new", string(content))
}

func TestASecretInPlaceOfItsPathIsNotShown(t *testing.T) {
	_, err := read(newSecret(t).text)
	require.ErrorContains(t, err, "not shown")
	require.NotContains(t, err.Error(), "BEGIN")
}
