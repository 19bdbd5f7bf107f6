//go:build long

package command

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/secure"
	"paxon/process"
)

func TestClusterWithALiar(t *testing.T) {
	dir, lines := t.TempDir(), numbered(90)
	report, sequences := clusterRun(t, strings.Join(lines, "\n"),
		"--variant", "byzantine+fall", "--liar", "3", "--crash", "1@50", "--dir", dir)
	require.Len(t, sequences, 3)
	for _, s := range sequences {
		require.Equal(t, sequences[0], s)
		checkSequence(t, lines, s, 3)
	}
	keys, err := secure.ReadPublicKeys(filepath.Join(dir, "certs", "public.keys"))
	require.NoError(t, err)
	verifier, err := secure.NewVerifier("local", keys)
	require.NoError(t, err)
	require.Len(t, report.Evidence, 1)
	require.Equal(t, process.ID(3), report.Evidence[0].Liar)
	require.True(t, report.Evidence[0].Proves(verifier))

	r := paxon(t, "more", "cluster", "--variant", "byzantine+fall", "--dir", dir, "--liar", "2")
	require.NotZero(t, r.status)
	require.Contains(t, r.stderr, "has had the liars [p3]")

	r = paxon(t, "more", "cluster", "--variant", "byzantine+fall", "--dir", dir)
	require.Zero(t, r.status, r.stderr)
	require.Contains(t, r.stdout, "p3 has lied", "the evidence outlasts the run")
}

func TestTortureWithALiar(t *testing.T) {
	r := paxon(t, "", "torture", "--variant", "byzantine", "--faults", "kill,partition", "--duration", "1s",
		"--clients", "2", "--settle", "2m", "--dir", t.TempDir())
	require.Zero(t, r.status, r.stderr)
	require.Regexp(t, "byzantine, 1 lying .* ok ", r.stdout)
}
