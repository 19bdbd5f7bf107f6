package command_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"paxon/command/internal/cli"
	"paxon/command/internal/teachcmd"
	"paxon/command/internal/violation"
	"paxon/examples/weighted"
	"paxon/internal/killboard/flawed"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/teach"
)

func startOf(t *testing.T, argument string, known ...teach.Story) string {
	t.Helper()
	fragment, err := (&teachcmd.Options{Arguments: []string{argument}}).Fragment(known)
	require.NoError(t, err)
	return fragment
}

// The page opens on the violation, in whichever form its schedule comes.
func TestStartAtAViolation(t *testing.T) {
	t.Chdir(t.TempDir())
	broken, err := flawed.ByName("broken/minority")
	require.NoError(t, err)
	_, err = violation.Case{Run: sim.DefaultConfig(broken.Variant, max(3, broken.Processes))}.Leave("found")
	require.NoError(t, err)
	fragment := startOf(t, "found")
	link, err := teach.ParseLink(fragment)
	require.NoError(t, err)
	run, err := teach.Library{}.Follow(link)
	require.NoError(t, err)
	require.NotEmpty(t, run.Session().Fallen())
	require.Equal(t, link.Hash, run.Hash())

	schedule, err := os.ReadFile("found/schedule.json")
	require.NoError(t, err)
	windows := strings.ReplaceAll(string(schedule), "\n", "\r\n")
	wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(windows)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile("marked #1.json", []byte("\uFEFF"+windows), 0o600))
	require.NoError(t, os.WriteFile("wide.json", []byte(wide), 0o600))
	for _, argument := range []string{
		"found/schedule.json", "marked #1.json", "wide.json",
		fragment, "file:///index.html#" + fragment + "\n",
	} {
		require.Equal(t, fragment, startOf(t, argument), argument)
	}
}

func TestStartAtAStory(t *testing.T) {
	s := teach.Story{Name: "Ω & fall+spring", Steps: []teach.Step{{Orders: []string{"open paxos consensus"}}}}
	fragment := startOf(t, s.Name, s) + "&step=1"
	require.Equal(t, fragment, startOf(t, "#"+fragment, s), "a desk finds the story")
}

func TestStartAtANewRun(t *testing.T) {
	with := func(votes ...int) cli.Program {
		season, err := weighted.Season(votes...)
		require.NoError(t, err)
		c, err := catalog.New(season)
		require.NoError(t, err)
		return cli.Program{Catalog: c}
	}
	for want, o := range map[string]teachcmd.Options{
		"":                                        {},
		"run=paxos&level=consensus&n=5":           {Processes: 5, Given: []string{"processes"}},
		"run=fall+spring&level=all":               {Variant: "spring+fall"},
		"run=caspaxos&level=register":             {Variant: "caspaxos"},
		"run=caspaxos%3D3&level=register&n=5":     {Variant: "caspaxos=3"},
		"run=caspaxos/one-promise&level=register": {Variant: "caspaxos/one-promise", Level: "register"},
		"run=fall&level=leader":                   {Variant: "fall", Level: "leader", Program: with(2, 1)},
		"run=weighted%3D2.1.1.1&level=all&n=4":    {Program: with(2, 1, 1, 1)},
		"run=weighted%3D2.1&level=all&n=2":        {Program: with(2, 1)},
	} {
		fragment, err := o.Fragment(nil)
		require.NoError(t, err)
		require.Equal(t, want, fragment)
	}
}

func TestCASPaxosHasOneLevel(t *testing.T) {
	_, err := (&teachcmd.Options{Variant: "caspaxos", Level: "all"}).Fragment(nil)
	require.ErrorContains(t, err, `at the level "all": expected the level register`)
}
