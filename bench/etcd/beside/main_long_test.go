//go:build long

package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestMain(m *testing.M) {
	if system := os.Getenv(systemVariable); system != "" {
		os.Exit(member(system))
	}
	os.Exit(m.Run())
}

// Both systems start as three processes, and a load gives a figure for each.
func TestTable(t *testing.T) {
	var out strings.Builder
	o := options{rounds: 1, time: time.Second / 10, only: regexp.MustCompile("range × 64"), dir: t.TempDir()}
	require.NoError(t, o.run(t.Context(), &out))
	require.Contains(t, out.String(), ", commit ")
	const cell = `\| [\d.]+ \([\d.]+ to [\d.]+\) +`
	require.Regexp(t, `\| range × 64: requests a second +`+cell+cell, out.String())
}
