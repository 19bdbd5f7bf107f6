//go:build long

package command

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestTorture makes a short history of real processes, of those that come back and those that do not.
func TestTorture(t *testing.T) {
	for _, args := range []string{
		"--variant summer", "--variant crash-stop --faults kill,stop",
		"--faults restart,damage,edit,full", "--faults members --seed 2", "--faults kill --bandwidth 5Mbit",
		"--variant winter --faults kill,members", "--variant summer+fall --faults disk-full,disk-gone",
	} {
		dir := t.TempDir()
		args += " --duration 800ms --clients 3 --dir " + dir
		r := paxon(t, "", append([]string{"torture"}, strings.Fields(args)...)...)
		require.Zero(t, r.status, r.stderr)
		require.Empty(t, r.stderr, "no bar without a terminal")
		require.Contains(t, r.stdout, "│ ok ")
		left, err := os.ReadDir(dir)
		require.NoError(t, err)
		require.Empty(t, left)
	}
}

// TestTortureMovesAndRestores wants each of the two faults to occur, and a newcomer after a restore. The
// seed draws one fault for each row, after 600 ms of traffic. So the edit of members is that of the restore.
func TestTortureMovesAndRestores(t *testing.T) {
	for args, counts := range map[string]string{
		"--faults move":                                   `1`,
		"--faults restore,members":                        `1 │ +1`,
		"--faults restore --variant summer --processes 2": `1`,
	} {
		args += " --seed 21 --duration 900ms --clients 3 --dir " + t.TempDir()
		r := paxon(t, "", append([]string{"torture"}, strings.Fields(args)...)...)
		require.Zero(t, r.status, r.stderr)
		require.Regexp(t, ` `+counts+` │ ok `, r.stdout, args)
	}
}

// TestTortureMachine wants images, truncations, installs and a check of SM5, for both forms of the machine.
func TestTortureMachine(t *testing.T) {
	r := paxon(t, "", "torture", "--machine", "--faults", "empty,image,kill", "--duration", "800ms",
		"--clients", "3", "--dir", t.TempDir())
	require.Zero(t, r.status, r.stderr)
	for _, form := range []string{"memory", "durable"} {
		require.Regexp(t, form+`( +│ +\d+){6}( │ +[1-9]\d*){4} │.* ok `, r.stdout)
	}
}

// TestTortureUpgradesAndStepsClocks wants terms and both faults, with a FirstVersion and without one.
func TestTortureUpgradesAndStepsClocks(t *testing.T) {
	r := paxon(t, "", "torture", "--machine", "--faults", "upgrade,clock", "--duration", "3s", "--seed", "2",
		"--histories", "2", "--clients", "3", "--dir", t.TempDir())
	require.Zero(t, r.status, r.stderr)
	require.Regexp(t, `ALL( +│ +\d+){10}( │ +[1-9]\d*){3} │ OK `, r.stdout)
}

// TestTortureJoins wants members that are replaced by joins while processes are killed.
func TestTortureJoins(t *testing.T) {
	for _, args := range []string{"", " --machine"} {
		args += " --faults kill,join --seed 1 --duration 4s --clients 3 --dir " + t.TempDir()
		r := paxon(t, "", append([]string{"torture"}, strings.Fields(args)...)...)
		require.Zero(t, r.status, r.stderr)
		require.Regexp(t, `( │ +[1-9]\d*){2} │ ok `, r.stdout)
	}
}

// TestTortureSalvages wants a survivor that owes something, with each form of the machine and without one.
// The even seeds have no small limits, whose checkpoints would hide a loss. Seed 8 crashes without a pause.
func TestTortureSalvages(t *testing.T) {
	for args, rows := range map[string]int{"--seed 8": 1, "--seed 2 --machine": 2} {
		args += " --faults salvage --duration 100ms --clients 3 --dir " + t.TempDir()
		r := paxon(t, "", append([]string{"torture"}, strings.Fields(args)...)...)
		require.Zero(t, r.status, r.stderr)
		line := regexp.MustCompile(`SALVAGE of .*: 1 survivor had delivered \d+, and had to keep [1-9]`)
		require.Len(t, line.FindAllString(r.stdout, -1), rows, r.stdout)
	}
}

// Clients read under a lease, while random processes are stopped, resign, or are replaced.
func TestTortureLease(t *testing.T) {
	r := paxon(t, "", "torture", "--machine", "--variant", "fall+lease=50ms+spring", "--duration", "3s",
		"--faults", "stop,restart,members", "--dir", t.TempDir())
	require.Zero(t, r.status, r.stderr)
}

// TestTortureNamespaces cuts links between network namespaces, where the machine allows them and has
// the tools; elsewhere it wants to be told.
func TestTortureNamespaces(t *testing.T) {
	r := paxon(t, "", "torture", "--network", "namespaces", "--faults", "partition", "--duration", "800ms",
		"--dir", t.TempDir())
	if r.status == 0 {
		require.Contains(t, r.stdout, "│ ok ")
		return
	}
	require.Regexp(t, "use proxies instead|executable file not found|not permitted", r.stderr)
}
