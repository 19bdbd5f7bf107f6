package bench

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestMain lets Run start this program as a child.
func TestMain(m *testing.M) {
	if IsChild() {
		os.Exit(Config{Payload: transfer}.ServeChild())
	}
	os.Exit(m.Run())
}

// smallRun measures for a moment. Nothing may be left of it in its directory.
func smallRun(ctx context.Context, t *testing.T, c Config) (Report, error) {
	t.Helper()
	c.Dir = t.TempDir()
	ctx, cancel := context.WithTimeout(ctx, 4*guard)
	defer cancel()
	r, err := Run(ctx, c)
	left, readErr := os.ReadDir(c.Dir)
	require.NoError(t, readErr)
	require.Empty(t, left)
	return r, err
}

func TestRunRefuses(t *testing.T) {
	_, err := Run(t.Context(), Config{})
	var wrong *ConfigError
	require.ErrorAs(t, err, &wrong)
	c := goodConfig()
	c.Dir = filepath.Join(t.TempDir(), "missing")
	_, err = Run(t.Context(), c)
	require.ErrorIs(t, err, os.ErrNotExist)
}

func TestRunIsInterrupted(t *testing.T) {
	c := goodConfig()
	c.Duration = time.Hour
	interrupt := errors.New("interrupt")
	ctx, cancel := context.WithCancelCause(t.Context())
	c.Progress = func(int, int, Setting) { cancel(interrupt) }
	_, err := smallRun(ctx, t, c)
	require.ErrorIs(t, err, interrupt)
}

// Rivals follow each other, and each of them is first in turn: B5.
func TestOrder(t *testing.T) {
	all := []Setting{
		{Variant: "paxos", Window: 4, Outstanding: 1},
		{Variant: "paxos", Window: 4, Outstanding: 64},
		{Variant: "paxos", Storage: TunedStorage, Outstanding: 1},
		{System: "etcd", Outstanding: 1},
		{System: "etcd", Outstanding: 64},
	}
	for round, want := range [][]int{{0, 2, 3, 1, 4}, {2, 3, 0, 4, 1}, {3, 0, 2, 1, 4}, {0, 2, 3, 4, 1}} {
		require.Equal(t, want, order(all, round))
	}
}

// TestLosesPorts tries again as often as it may.
func TestLosesPorts(t *testing.T) {
	c := goodConfig()
	c.Settings[0].InProcess = true
	count := filepath.Join(t.TempDir(), "count")
	c.Program = []string{
		"sh", "-c", `read line; echo again >>"$0"
			echo '{"error":"taken","portLost":true}'; cat >/dev/null`, count,
	}
	_, err := smallRun(t.Context(), t, c)
	require.ErrorContains(t, err, "taken")
	text, err := os.ReadFile(count)
	require.NoError(t, err)
	require.Equal(t, "again\nagain\nagain\n", string(text))
}

func TestSharedDisksNeedASharedDirectory(t *testing.T) {
	c := goodConfig()
	c.Settings[0].Variant, c.Settings[0].Fsync = "summer", true
	elsewhere := `head -n 1 | sed s/paxon-bench-/absent-/ | { cat; cat <&3; } | "$@"`
	c.Machines = []Machine{{Name: "alpha", Command: []string{"sh", "-c", "exec 3<&0; " + elsewhere, "sh"}}}
	c.Progress = func(int, int, Setting) { t.Error("the run has begun") }
	_, err := smallRun(t.Context(), t, c)
	require.ErrorContains(t, err, "which alpha does not share")
}

func TestAHostThatStaysAwayEndsTheRun(t *testing.T) {
	r := run{KeepGoing: true}
	r.now.Others = &Others{Machines: map[string]Host{"alpha": {}, "beta": {}}}
	f := Failure{Err: &StallError{"a leader", stallTime}}
	require.NoError(t, r.fail(t.Context(), f))
	require.NoError(t, r.fail(t.Context(), f))
	require.ErrorContains(t, r.fail(t.Context(), f), "ports from 20000 on between alpha, beta")
}
