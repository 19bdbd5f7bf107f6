package clientcmd

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/node/secure/securetest"
	"paxon/process"
)

// connect reads flags, and variables such as PAXON_TO=URL. No other variable of a flag is set.
func connect(t *testing.T, words ...string) Connection {
	t.Helper()
	c, flags := new(Connection), pflag.NewFlagSet("test", pflag.ContinueOnError)
	c.AddFlags(flags, Fallback)
	flags.VisitAll(func(f *pflag.Flag) { t.Setenv(variable(f.Name), "") })
	require.NoError(t, flags.Parse(words))
	for _, word := range flags.Args() {
		name, value, _ := strings.Cut(word, "=")
		t.Setenv(name, value)
	}
	return *c
}

// serve returns the host:port of the API of a process.
func serve(t *testing.T, n *node.Node) string {
	t.Helper()
	l, err := api.Listen("127.0.0.1:0")
	require.NoError(t, err)
	s := api.Serve(n, l)
	t.Cleanup(func() { require.NoError(t, s.Close(context.WithoutCancel(t.Context()))) })
	return l.Addr().String()
}

func TestFlagsOverrideVariables(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = w.Write([]byte(`{"level":"` + r.Header.Get("Authorization") + `"}`))
	}))
	defer server.Close()
	file := filepath.Join(t.TempDir(), "token")
	require.NoError(t, os.WriteFile(file, []byte("\uFEFFfiled\r\nsecond\r\n"), 0o600))
	for want, words := range map[string][]string{
		"":             {"--token=", "PAXON_TOKEN=variable"},
		"Bearer v":     {"PAXON_TOKEN=v\n"},
		"Bearer flag":  {"--token=flag", "PAXON_TOKEN_FILE=" + file},
		"Bearer filed": {"--token-file=" + file, "PAXON_TOKEN=variable"},
	} {
		c := connect(t, append(words, "PAXON_TO="+server.URL+", "+server.URL)...)
		all, err := c.Clients()
		require.NoError(t, err)
		require.Len(t, all, 2)
		sent, err := all[1].LogLevel(t.Context())
		require.NoError(t, err)
		require.Equal(t, want, sent)
	}
	c := connect(t, "PAXON_CA="+securetest.New(t).Client().CA)
	all, err := c.Clients()
	require.NoError(t, err)
	require.Equal(t, "https://127.0.0.1:7201", all[0].BaseURL())
}

func TestMistakesNameTheirFlagOrVariable(t *testing.T) {
	files := securetest.New(t).Client()
	for want, words := range map[string][]string{
		`--to: address "": `:                       {"--to=", "PAXON_TO=http://127.0.0.1:1"},
		`PAXON_TO: address "host:1"`:               {"PAXON_TO=host:1"},
		`--token-file: a token is given too`:       {"--token=a", "--token-file=b"},
		`PAXON_TOKEN_FILE: "./missing" cannot be`:  {"PAXON_TOKEN_FILE=./missing"},
		`--token: the token has a line break`:      {"--token=a\nb"},
		`--ca: "./missing" cannot be read`:         {"--ca=./missing"},
		`--key: no file, expected the path of`:     {"--cert=" + files.Cert},
		`--to: address "http://127.0.0.1:1": a CA`: {"--to=http://127.0.0.1:1", "--ca=" + files.CA},
	} {
		c := connect(t, words...)
		_, err := c.Clients()
		require.ErrorAs(t, err, new(*cli.UsageError), want)
		require.ErrorContains(t, err, want)
	}
}

func TestCommandsShowTheirCredentials(t *testing.T) {
	ca := securetest.New(t)
	cluster := nodetest.New(t, nodetest.Config{Processes: 2, Configure: func(id process.ID, c *node.Config) {
		if id == 1 {
			c.APITLS, c.APITokens = ca.Process("test", 1), []string{"secret"}
		}
	}})
	address, files := serve(t, cluster.Node(1)), ca.Client()
	all := []string{
		"--to=https://" + address, "--ca=" + files.CA, "--cert=" + files.Cert, "--key=" + files.Key,
		"--token=secret",
	}
	var out strings.Builder
	send := func(words ...string) error {
		// With so many attempts, an error that is retried would show as a test that does not end.
		o := Send{Connection: connect(t, words...), Attempts: 1 << 20, Timeout: time.Minute}
		return o.Text(t.Context(), "hello", &out, t.Logf)
	}
	for want, words := range map[string][]string{
		"expected https:// instead of http://":            {"--to=http://" + address},
		"the process has no TLS: use http://":             {"--to=https://" + serve(t, cluster.Node(2))},
		"the certificate of the process: see --ca":        {all[0], "--ca=" + securetest.New(t).Client().CA},
		"has signed: see --cert and --key":                all[:2],
		`Bearer TOKEN": see --token-file and PAXON_TOKEN`: all[:4],
	} {
		err := send(words...)
		require.ErrorContains(t, err, want)
		require.False(t, client.MayBeDelivered(err), want)
	}
	require.NoError(t, send(all...))
	tail := Tail{Connection: connect(t, all...), From: "1/0", NoFollow: true, Format: "text"}
	require.NoError(t, tail.Run(t.Context(), &out, t.Logf))
	level := LogLevel{Connection: connect(t, all...), Timeout: time.Minute}
	require.NoError(t, level.Run(t.Context(), []string{"warn"}, &out))
	require.NoError(t, level.Run(t.Context(), nil, &out))
	require.Regexp(t, `^\d+/0\nhello\n(https://\S+ warning\n){2}$`, out.String())
	require.ErrorAs(t, level.Run(t.Context(), []string{"loud"}, &out), new(*cli.UsageError))
}
