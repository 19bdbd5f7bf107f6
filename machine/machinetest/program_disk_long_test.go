//go:build long

package machinetest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/slips"
	"paxon/machine/machinetest"
)

func TestCheckProgramNeedsNoTest(t *testing.T) {
	p := slips.Program("")
	p.Seeds = 4
	require.NoError(t, machinetest.CheckProgram(p))
	p = slips.Program(slips.BatchUnread)
	require.EqualError(t, machinetest.CheckProgram(p), machinetest.Find(t, p).Error())
	p.New = nil
	require.ErrorContains(t, machinetest.CheckProgram(p), "no New")
}
