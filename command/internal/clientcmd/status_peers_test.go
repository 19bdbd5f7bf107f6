package clientcmd

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/internal/hidden"
	"paxon/internal/lasting"
	"paxon/kv/host"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/secure"
	"paxon/process"
)

// shown returns the format text, and the error of the command.
func shown(t *testing.T, o Status) (string, error) {
	t.Helper()
	var out strings.Builder
	o.Format = "text"
	err := o.Run(t.Context(), &out)
	return out.String(), err
}

// Only p1 has an API.
func TestOneProcessShowsTheOwnWordOfEach(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		if id == 3 {
			c.RetainBytes = 1 << 30
		}
	}})
	hidden.Get(c.Node(2)).Warnings.Set(lasting.Snapshot, "its snapshots fail")
	o := statusOf(t, "http://"+serve(t, c.Node(1)))
	v := awaitTable(t, c, o, "leader ready, member ready, member ready: <nil>")
	require.Equal(t, []process.ID{1}, v.Processes[2].SeenBy)
	require.NotContains(t, string(v.Processes[0].Status), `"others"`)
	text, _ := shown(t, o)
	require.Contains(t, text, "\np2: its snapshots fail\n")
	require.Contains(t, text, ":\n  retainBytes: 0 at p1, p2; 1073741824 at p3\n\n")
	for line := range strings.Lines(text) {
		require.LessOrEqual(t, len(strings.TrimSpace(line)), 80, line)
	}
}

func TestTheExitStatusIsThatOfTheAskedProcesses(t *testing.T) {
	v := overviewOf([]answer[client.Status]{
		{url: "http://a", value: client.Status{Process: 3}},
		{through: 3, value: client.Status{Process: 1, Ready: true}},
	}, time.Time{})
	require.True(t, v.Serves)
	require.EqualError(t, v.failure(), "no process of --to can serve, but another one can")
}

func TestFoundersThatWaitAnswer(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	c.Stop()
	for _, id := range c.Processes() {
		require.NoError(t, c.Files(id).RemoveAll(id.String()))
	}
	c.Start(1, 2)
	o := statusOf(t, "http://"+serve(t, c.Node(1)))
	v := awaitTable(t, c, o, "member not ready, member not ready, member unreachable: "+
		"no process that has answered can serve")
	require.Contains(t, v.Processes[1].Problem, "p2 is on a new directory")
}

func TestNothingIsGatheredAmongLiars(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{Variant: "byzantine+fall"})
	c.Broadcast(1, []byte("a"))
	o := statusOf(t, "http://"+serve(t, c.Node(1)))
	from, err := o.sources(time.Minute)
	require.NoError(t, err)
	heard, err := askAPI(t.Context(), from.apis[0], time.Second)
	require.NoError(t, err)
	require.Empty(t, heard.others)
}

func writeSecrets(t *testing.T, path string, secrets ...[]byte) {
	t.Helper()
	require.NoError(t, os.WriteFile(path, slices.Concat(secrets...), 0o600))
}

func TestAMissedRotationShows(t *testing.T) {
	dir := t.TempDir()
	old, err := secure.NewSecret()
	require.NoError(t, err)
	next, err := secure.NewSecret()
	require.NoError(t, err)
	c := nodetest.New(t, nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		c.TLS.Secret = filepath.Join(dir, id.String())
		writeSecrets(t, c.TLS.Secret, old)
	}})
	o := statusOf(t, "http://"+serve(t, c.Node(1)))
	awaitTable(t, c, o, "leader ready, member ready, member ready: <nil>")
	for _, id := range []process.ID{1, 2} {
		writeSecrets(t, filepath.Join(dir, id.String()), next, old)
		require.NoError(t, c.Node(id).LinkFiles().State().Refused)
	}
	text, err := shown(t, o)
	require.NoError(t, err)
	require.Regexp(t, `p1, p2: signing with \w{8}, also accepting \w{8}\n`+
		`  p3: signing with \w{8}, accepting no other\n`, text)
	require.Contains(t, text, "p3 would refuse a new connection of p1, p2")
}

func TestTrustsNameADisconnectedProcess(t *testing.T) {
	c := nodetest.New(t, nodetest.Config{})
	o := statusOf(t, "http://"+serve(t, c.Node(1)))
	ask, err := o.AskTrusts(time.Minute)
	require.NoError(t, err)
	c.Kill(3)
	awaitTable(t, c, o, "leader ready, member ready, member unreachable: <nil>")
	all, err := ask(t.Context(), time.Second)
	require.NoError(t, err)
	require.Equal(t, []process.ID{3}, all.Disconnected)
}

func TestAStoreShowsItsStatusAtItsPortForClients(t *testing.T) {
	p, err := host.Open(host.Config{
		Cluster: "shop", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Dir: t.TempDir(),
		Redis: "127.0.0.1:0", RequirePass: "sesame", Log: "error", Engine: host.OrderedEngine, AutoInit: true,
	})
	require.NoError(t, err)
	defer p.Close()
	o := statusOf(t, "redis://"+p.Clients().String())
	_, err = shown(t, o)
	require.ErrorContains(t, err, "--password-file")

	require.NoError(t, o.flags.Set("password", "sesame"))
	from, err := o.sources(time.Minute)
	require.NoError(t, err)
	answers := from.statuses(t.Context())
	require.NoError(t, answers[0].err)
	require.Contains(t, string(answers[0].value.Raw), `"splitCommands":"false"`)
	require.Contains(t, string(answers[0].value.Raw), `"machine":`)
	require.NotContains(t, string(answers[0].value.Raw), "sesame")
}
