package program

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/nearest"
	"paxon/seasons/catalog"
)

// child makes the test's program the server, with a season of its own.
const child = "ETCD_TEST_CHILD"

func TestMain(m *testing.M) {
	if os.Getenv(child) != "" {
		Main(nearest.Season())
	}
	os.Exit(m.Run())
}

func TestMistakes(t *testing.T) {
	dir := t.TempDir()
	file := func(changes ...string) string {
		c := cluster{dir: dir, name: "etcd", variant: catalog.Default, processes: 1, port: 2379}
		path := filepath.Join(t.TempDir(), "p.yaml")
		text := strings.NewReplacer(changes...).Replace(c.configuration(1))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		return "--config " + path
	}
	with := func(line string) string { return file("node:", line+"\nnode:") }
	for args, want := range map[string]string{
		"":                                  "no --dir and no --config",
		"start":                             `argument "start"`,
		"--data-dir x":                      "not defined: -data-dir: see --help",
		"--dir x --processes 0":             "--processes 0: expected 1 to 99",
		"--dir x --port 65400":              "--port 65400: expected 1 to 65333",
		"--dir x --variant nearest":         "--variant: ",
		"--dir x --config y":                "--config with another flag",
		"--dir x --cluster a:":              `--cluster "a:"`,
		"--config " + dir + "/none":         "none",
		file("127.0.0.1:2379", "x"):         `p.yaml:1: listen: "x": expected host:port`,
		file("127.0.0.1:2379", "0.0.0.0:1"): "listen: no credential",
		file("127.0.0.1:2479", "0.0.0.0:1"): "node: tls: no credential",
		file("process: 1", "process: 2"):    "node: process",
		file(catalog.Default, "autumn"):     "p.yaml:5: node: variant",
		with("quotaBytes: -1"):              "quotaBytes",
		with("progressInterval: -1s"):       "progressInterval",
		with("quota: 1"):                    "quotaBytes",
		with("tls:\n  ca: " + dir + "/ca"):  "tls: cert",
	} {
		_, err := parse("etcd", strings.Fields(args), nil, nil)
		require.ErrorContains(t, err, want, args)
	}
}

func TestStatuses(t *testing.T) {
	var out, errs strings.Builder
	require.Zero(t, run(t.Context(), []string{"bin/mine", "--help"}, nil, &out, &errs))
	require.Contains(t, out.String(), "mine --config FILE")
	require.Contains(t, out.String(), "-variant NAME")
	require.Empty(t, errs.String())
	require.Equal(t, statusUsage, run(t.Context(), []string{"mine"}, nil, &out, &errs))
	require.Contains(t, errs.String(), "mine: no --dir")
}

func TestAFileMayBeExtendedButNotContradicted(t *testing.T) {
	c := cluster{dir: t.TempDir(), name: "etcd", variant: "paxos", processes: 3, port: 2379}
	require.NoError(t, c.prepare(2))
	file := c.path(2, ".yaml")
	require.NoError(t, os.WriteFile(file, []byte(c.configuration(2)+"quotaBytes: 1GiB\n"), 0o600))
	require.NoError(t, c.prepare(2))
	config, err := load(file, nil)
	require.NoError(t, err)
	require.EqualValues(t, 1<<30, config.QuotaBytes)
	require.Equal(t, "127.0.0.1:2380", config.Listen)
	require.Equal(t, "paxos", config.Node.Composition.Name)
	c.processes = 5
	require.ErrorContains(t, c.prepare(2), "p2.yaml differs")
}
