package docs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/backup"
	"paxon/node/link"
	"paxon/node/secure"
	"paxon/process"
)

// tally counts each command.
type tally map[string]int

func (m tally) Apply(c machine.Command) []byte {
	m[string(c.Bytes)]++
	return nil
}
func (m tally) Snapshot() (machine.Image, error) { return machine.MapImage(m), nil }
func (m tally) Restore(r io.Reader) error        { return machine.RestoreMap(m, r) }

func onOnePort(port net.Listener, c machine.Config, mux *http.ServeMux) (*machine.Replica[tally], error) {
	links, others := link.Share(port)
	c.Node.Listener = links
	r, err := machine.Open(c, tally{})
	if err != nil {
		return nil, errors.Join(err, others.Close())
	}
	mux.Handle("/paxon/", http.StripPrefix("/paxon", api.NewReplica(r)))
	go func() { _ = http.Serve(others, mux) }() // It ends with the port.
	return r, nil
}

func newcomer(dir, name, own, member, token, secretFile string) node.Config {
	return node.Config{
		Dir: dir, Name: name, Meta: "http://" + own, JoinAs: own,
		Joining: node.Joining{Via: []string{member}, Token: token},
		TLS:     secure.Files{Secret: secretFile},
	}
}

func TestTheManualShowsCompiledSurroundings(t *testing.T) {
	source := fileText(t, "surroundings_test.go")
	for page, name := range map[string]string{"configuration.md": "onOnePort", "members.md": "newcomer"} {
		code := regexp.MustCompile(`(?ms)^func ` + name + `\(.*?^}\n`).FindString(source)
		require.Contains(t, fileText(t, page), "```go\n"+code+"```")
	}
}

// A founder and two newcomers have one port each, for their links and for the operator.
func TestAMachineGrowsOnSharedPorts(t *testing.T) {
	ctx, quiet := t.Context(), slog.New(slog.DiscardHandler)
	start := func(configure func(own string) node.Config) (*machine.Replica[tally], error) {
		port, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		t.Cleanup(func() { _ = port.Close() })
		c := configure(port.Addr().String())
		c.Slog, c.APITokens = quiet, []string{"secret"}
		r, err := onOnePort(port, machine.Config{Node: c}, http.NewServeMux())
		if err == nil {
			t.Cleanup(func() { require.NoError(t, r.Close()) })
		}
		return r, err
	}
	first, err := start(func(own string) node.Config {
		return node.Config{
			Cluster: "c", Process: 1, Dir: t.TempDir(), Peers: map[process.ID]string{1: own}, AutoInit: true,
		}
	})
	require.NoError(t, err)
	_, err = first.Do(ctx, []byte("before"))
	require.NoError(t, err)
	url := fmt.Sprintf("http://%v/paxon", first.Node().Addr())
	join := func(name, token string) (*machine.Replica[tally], error) {
		return start(func(own string) node.Config { return newcomer(t.TempDir(), name, own, url, token, "") })
	}

	_, err = join("stranger", "wrong")
	require.ErrorContains(t, err, "answered 401: an unknown token")
	plain := newcomer(t.TempDir(), "plain", "127.0.0.1:1", url, "secret", "")
	_, err = plain.Enroll(ctx)
	require.ErrorContains(t, err, "expected the program that the members run")
	require.Len(t, first.Node().Members(), 1)

	var last *machine.Replica[tally]
	for _, name := range []string{"b", "c"} {
		last, err = join(name, "secret")
		require.NoError(t, err)
	}
	require.NoError(t, last.Node().AwaitMembers(ctx, func(all []node.Member) bool {
		waits := func(m node.Member) bool { return m.Role != node.RoleMember }
		return len(all) == 3 && !slices.ContainsFunc(all, waits)
	}))
	require.NoError(t, last.Read(ctx, func(m tally) { require.Equal(t, tally{"before": 1}, m) }))
	operate(ctx, t, last.Node().Members()[2].Meta+"/paxon")
}

// operate does what the commands status, members and backup do.
func operate(ctx context.Context, t *testing.T, url string) {
	t.Helper()
	c, err := client.NewWith(url, client.Options{Token: "secret"})
	require.NoError(t, err)
	defer c.Close()
	_, err = c.Status(ctx)
	require.NoError(t, err)
	members, err := c.Members(ctx)
	require.NoError(t, err)
	require.Equal(t, "c", members.Processes[2].Name)
	require.EqualValues(t, strings.TrimSuffix(url, "/paxon"), members.Processes[2].Meta)
	_, err = c.Broadcast(ctx, []byte("past the machine"))
	require.ErrorContains(t, err, "answered 404")

	response, err := c.Do(ctx, http.MethodGet, "/v1/backup", nil, nil)
	require.NoError(t, err)
	defer response.Body.Close()
	saved, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	summary, err := backup.VerifyImage(ctx, bytes.NewReader(saved))
	require.NoError(t, err)
	require.EqualValues(t, len(saved), summary.Bytes)
	_, err = backup.VerifyImage(ctx, bytes.NewReader(saved[:len(saved)-1]))
	require.ErrorAs(t, err, new(*backup.InvalidError))
	restored := node.Config{Cluster: "d", Process: 1, Dir: t.TempDir()}
	restored.Peers = map[process.ID]string{1: "d:1"}
	require.NoError(t, machine.Begin(machine.Config{Node: restored}, bytes.NewReader(saved)))
}
