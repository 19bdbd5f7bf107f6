//go:build long

package command

import (
	"context"
	"crypto/tls"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
	"paxon/process"
)

// TestEachCommandHeedsItsConnectionFlags gives each command one server by flags, and a decoy by the
// environment. The two differ in their address, CA and secret.
func TestEachCommandHeedsItsConnectionFlags(t *testing.T) {
	wanted, decoy := newIdentity(t, "wanted"), newIdentity(t, "decoy")
	for variable, value := range map[string]string{
		"CA": decoy.client.CA, "CERT": decoy.client.Cert, "KEY": decoy.client.Key,
		"TOKEN": decoy.name, "REQUIREPASS_FILE": decoy.secretFile,
	} {
		t.Setenv("PAXON_"+variable, value)
	}
	secured := []string{"--ca", wanted.client.CA, "--cert", wanted.client.Cert, "--key", wanted.client.Key}
	plain := []string{"--ca=", "--cert=", "--key="}
	all := dialers(newRootCommand(cli.Program{}))
	require.NotEmpty(t, all)
	for _, d := range all {
		t.Run(d.CommandPath()+" with a "+d.secret, func(t *testing.T) {
			for flag, value := range map[string]string{"": wanted.name, "-file": wanted.secretFile} {
				request := d.request(t, wanted.server, append(secured, "--"+d.secret+flag, value)...)
				require.Contains(t, request, "wanted\r\n", "--%s%s", d.secret, flag)
			}
			require.Contains(t, d.request(t, decoy.server), "decoy\r\n", "variables stand for absent flags")

			if d.secret == "password" { // For a store, an empty flag counts as absent.
				for _, variable := range []string{"CA", "CERT", "KEY", "REQUIREPASS_FILE"} {
					t.Setenv("PAXON_"+variable, "")
				}
			}
			request := d.request(t, nil, append(plain, "--"+d.secret+"=")...)
			require.Regexp(t, `HTTP/1|PAXON\.|PING`, request, "empty flags override variables")
			require.NotContains(t, request, "decoy")
			if d.Flag("tls") != nil {
				const handshake = `^\x16\x03`
				require.Regexp(t, handshake, d.request(t, nil, append(plain, "--tls")...))
			}
			if d.Flag("cluster") != nil {
				other := serveCluster(t, "bank")
				printed := d.run(t.Context(), t, false, other, other, append(plain, "--cluster=shop"))
				require.Regexp(t, "bank.*shop|shop.*bank", printed)
			}
			if d.Flag("timeout") != nil && d.Name() != "backup" { // Its time-out is for the server's quorum.
				silent := listenFor(t, nil, func(string) { <-t.Context().Done() })
				printed := d.run(t.Context(), t, false, silent, silent, append(plain, "--timeout=3ms"))
				require.Contains(t, printed, "3ms")
			}
		})
	}
}

// serverIdentity is what a server and its clients need. The name is their secret.
type serverIdentity struct {
	name, secretFile string
	server           *tls.Config // It demands the client's certificate.
	client           secure.Files
}

func newIdentity(t *testing.T, name string) serverIdentity {
	t.Helper()
	ca, file := securetest.New(t), filepath.Join(t.TempDir(), "secret")
	require.NoError(t, os.WriteFile(file, []byte(name), 0o600))
	server, err := ca.Process(name, 1).Server(nil)
	require.NoError(t, err)
	return serverIdentity{name, file, server, ca.Client()}
}

// dialer is a command that connects to a process.
type dialer struct {
	*cobra.Command
	secret string // The flag: "token" for HTTP, or "password" for a store.
}

func dialers(c *cobra.Command) (all []dialer) {
	for _, below := range c.Commands() {
		all = append(all, dialers(below)...)
	}
	if to := c.Flag("to"); c.HasSubCommands() || to == nil || to.Value.Type() == "duration" {
		return all
	}
	if c.Flag("password") != nil {
		all = append(all, dialer{c, "password"})
	}
	if c.Flag("token") != nil || c.Flag("password") == nil {
		all = append(all, dialer{c, "token"})
	}
	return all
}

// request returns the first bytes that the server of --to gets. Without a configuration it has no TLS.
func (d dialer) request(t *testing.T, config *tls.Config, flags ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	first := make(chan string, 1)
	got := func(request string) {
		select {
		case first <- request:
		default:
		}
		cancel()
	}
	decoy := listenFor(t, nil, func(string) { got("--to is ignored") })
	printed := d.run(ctx, t, config != nil, listenFor(t, config, got), decoy, flags)
	got("no request: " + printed)
	return <-first
}

// run runs the command in a new tree, and returns what it has printed. The decoy stands in PAXON_TO and in
// the default of --to, so a faulty command reaches no server but those of the test.
func (d dialer) run(
	ctx context.Context, t *testing.T, secured bool, to, decoy string, flags []string,
) string {
	t.Helper()
	scheme := map[string]string{"token": "http://", "password": "redis://"}[d.secret]
	if d.Flag("tls") != nil {
		scheme = ""
	} else if secured {
		scheme = strings.Replace(scheme, ":", "s:", 1)
	}
	root, path := newRootCommand(cli.Program{}), strings.Fields(d.CommandPath())[1:]
	c, _, err := root.Find(path)
	require.NoError(t, err)
	require.NoError(t, c.Flag("to").Value.(pflag.SliceValue).Replace([]string{scheme + decoy}))
	t.Setenv("PAXON_TO", scheme+decoy)
	secret := filepath.Join(t.TempDir(), "cluster.pem")
	content, err := secure.NewSecret()
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(secret, content, 0o600))
	args := map[string][]string{
		"secret": {"--rotate", secret, secret},
		"send":   {"text", "--attempts=1"}, "backup": {"-"}, "set": {"--window=8"}, "tail": {"--no-follow"},
		"add": {"4=" + decoy}, "replace": {"3", "4=" + decoy}, "remove": {"3"}, "lead": {"3"},
	}[d.Name()]
	var printed strings.Builder
	root.SetOut(&printed)
	root.SetErr(&printed)
	shell.Run(ctx, root, slices.Concat(path, args, flags, []string{"--to", scheme + to}))
	return printed.String()
}

// listenFor starts a server that never answers. It reports the first bytes of each connection, or the error.
func listenFor(t *testing.T, config *tls.Config, report func(string)) (address string) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	if config != nil {
		listener = tls.NewListener(listener, config)
	}
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			first := make([]byte, 4096)
			if n, err := conn.Read(first); err != nil {
				report(err.Error())
			} else {
				report(string(first[:n]))
			}
			_ = conn.Close()
		}
	}()
	return listener.Addr().String()
}

// serveCluster starts a cluster of one process.
func serveCluster(t *testing.T, name string) (address string) {
	t.Helper()
	n, err := node.Open(node.Config{
		Cluster: name, Process: 1, Dir: t.TempDir(), Slog: slog.New(slog.DiscardHandler), AutoInit: true,
		Peers: map[process.ID]string{1: "127.0.0.1:0"},
	})
	require.NoError(t, err)
	listener, err := api.Listen("127.0.0.1:0")
	require.NoError(t, err)
	server := api.Serve(n, listener)
	t.Cleanup(func() { _, _ = server.Close(t.Context()), n.Close() })
	return server.Addr().String()
}
