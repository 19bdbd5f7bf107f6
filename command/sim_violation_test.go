package command

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
	"paxon/teach"
)

func TestSimReplayUsage(t *testing.T) {
	for _, c := range []struct{ args, expected string }{
		{"--replay missing", "--replay: read the schedule: open missing"},
		{"--replay x --seed 3", "--replay with --seed: expected no other flag but --trace"},
		{"--out x --variant all", "--out with --variant all, --part tob: expected a single variant"},
		{"--out x --part register", "--part register: expected a single variant, of --part tob"},
	} {
		status, _, problems := simulated(t, strings.Fields(c.args)...)
		require.Equal(t, shell.StatusUsage, status, c.args)
		require.Contains(t, problems, c.expected)
	}
}

func TestSimReplaysCASPaxosAsThePageExportsIt(t *testing.T) {
	for variant, fallen := range map[string]string{"caspaxos": "", "caspaxos/one-promise": "Theorem 1"} {
		story := teach.Story{Name: "s", Steps: []teach.Step{{Orders: []string{
			"open " + variant + " register", "cut p1 | p3", "p1 appends X", "until p1 answers",
			"p3 appends Y", "until p3 answers",
		}}}}
		d, content := &teach.Desk{}, &teach.Content{Stories: []teach.Story{story}}
		d.Handle(teach.Request{Op: "load", Text: "story=s", Content: content})
		exported := d.Handle(teach.Request{Op: "export", Text: "schedule"}).Files[0]
		name := filepath.Join(t.TempDir(), exported.Name)
		require.NoError(t, os.WriteFile(name, []byte(exported.Text), 0o600))

		status, out, problems := simulated(t, "--replay", name)
		require.Contains(t, out, "in a run of "+variant, problems)
		require.Equal(t, fallen == "", status == 0, problems)
		require.Contains(t, problems, fallen)
	}
}
