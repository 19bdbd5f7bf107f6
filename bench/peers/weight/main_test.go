package main

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheManualHasTheRowsOfTheTable(t *testing.T) {
	page, err := os.ReadFile("../../../docs/from-raft.md")
	require.NoError(t, err)
	form := func(text string) string { return regexp.MustCompile(`\d[\d.,]*`).ReplaceAllString(text, "N") }
	require.Contains(t, form(string(page)), form(table(weight{}, weight{})))
}
