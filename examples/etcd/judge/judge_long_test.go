//go:build long

package main

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// patiently adds times that even a very busy machine does not use up.
func patiently(dir string, args ...string) []string {
	return append(args, "--dir", dir, "--seed", "1", "--timeout", "1m", "--patience", "5m")
}

func TestTheDefaultVariantPasses(t *testing.T) {
	status, output := judge(t, patiently(t.TempDir(), "--outage", "500ms")...)
	require.Zero(t, status, output)
	require.Regexp(t, `(?s)etcd traffic: [1-9].*replace p.*kubernetes traffic: [1-9].*replace p`, output)
}

// The cut lasts until the stale read has its answer.
func TestStaleReadsFail(t *testing.T) {
	dir := t.TempDir()
	status, output := judge(t,
		patiently(dir, "--stale-reads", "--traffic", "etcd", "--faults", "cut", "--outage", "5m")...)
	require.Equal(t, 1, status, output)
	require.Regexp(t, `linearizability +failed: illegal`, output)
	require.FileExists(t, filepath.Join(dir, "etcd", "history.html"))
}
