package command_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/initcmd"
	"paxon/internal/envelope"
	"paxon/internal/report"
	"paxon/kv/host"
	"paxon/node"
	"paxon/node/api"
	"paxon/process"
)

// notes collects those of a command.
type notes []string

func (n *notes) add(format string, args ...any) { *n = append(*n, fmt.Sprintf(format, args...)) }

func parsed(t *testing.T, args ...string) initcmd.Init {
	t.Helper()
	var o initcmd.Init
	flags := pflag.NewFlagSet("init", pflag.ContinueOnError)
	o.AddFlags(flags, "")
	flags.DurationVar(&o.Timeout, "timeout", 0, "")
	require.NoError(t, flags.Parse(args))
	return o
}

// telling is a founder that tells some states in turn, and then the last one for ever.
func telling(t *testing.T, states ...envelope.Founding) initcmd.Founder {
	t.Helper()
	return func(_ context.Context, permit bool) (envelope.Founding, error) {
		require.False(t, permit, "the permission is given once")
		state := states[0]
		if len(states) > 1 {
			states = states[1:]
		}
		return state, nil
	}
}

func TestAReasonThatLastsIsNotedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var said notes
		first := envelope.Founding{Problem: "node: p1 " + report.Founding + ": p3 is missing"}
		states := append(slices.Repeat([]envelope.Founding{first}, 3*initcmd.Lasting),
			envelope.Founding{Problem: "no leader"}, envelope.Founding{})
		require.NoError(t, initcmd.Await(t.Context(), telling(t, states...), first, said.add))
		require.Equal(t, notes{"waiting: p3 is missing"}, said)
	})
}

func TestALostPermissionIsNotGivenAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		restarted := telling(t, envelope.Founding{AwaitsInit: true, Problem: "it waits"})
		first := envelope.Founding{Problem: "p3 is missing"}
		err := initcmd.Await(t.Context(), restarted, first, new(notes).add)
		require.ErrorContains(t, err, "has lost the permission, or a balancer")
		require.ErrorContains(t, err, "another process: it waits")
	})
}

func TestTheOtherFoundersBehindABalancerEndNoWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var said notes
		permitted := envelope.Founding{Problem: "it listens"}
		other := envelope.Founding{AwaitsInit: true, Problem: "it waits"}
		states := slices.Repeat([]envelope.Founding{other, other, permitted}, initcmd.MostUnpermitted)
		states = append(states, envelope.Founding{})
		require.NoError(t, initcmd.Await(t.Context(), telling(t, states...), permitted, said.add))
		require.Equal(t, notes{"waiting: it listens"}, said)
	})
}

func TestAnEndOfTheWaitSaysWhatIsLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		waits := envelope.Founding{Problem: "p3 is missing"}
		err := initcmd.Await(ctx, telling(t, waits), waits, new(notes).add)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.ErrorContains(t, err, "p3 is missing: the process keeps the permission until it stops")
	})
}

func TestMistakesInTheFlags(t *testing.T) {
	for args, want := range map[string]string{
		"--to http://127.0.0.1:1,http://127.0.0.1:2": "that of one founder",
		"--to http://127.0.0.1:1 --password p":       "a password with an HTTP address",
		"--to redis://127.0.0.1:1 --token t":         "a token with the port of a store",
		"--to redis://127.0.0.1":                     "expected redis://HOST:PORT",
		"--timeout -1s":                              "expected a time to wait",
	} {
		err := parsed(t, strings.Fields(args)...).Run(t.Context(), nil, nil)
		require.ErrorAs(t, err, new(*cli.UsageError), args)
		require.ErrorContains(t, err, want)
	}
}

// urlsOfAStore starts the store's process p1, and returns both addresses that take the command.
func urlsOfAStore(t *testing.T, c host.Config) []string {
	t.Helper()
	c.Cluster, c.Process, c.Dir, c.Log = "shop", 1, t.TempDir(), "error"
	c.Redis, c.Metrics = "127.0.0.1:0", "127.0.0.1:0"
	p, err := host.Open(c)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, p.Close()) })
	return []string{"redis://" + p.Clients().String(), "http://" + p.Metrics().String()}
}

func TestAStoreTakesTheCommandAtBothPorts(t *testing.T) {
	for _, engine := range []string{host.DefaultEngine, host.OrderedEngine} {
		c := host.Config{Engine: engine, Peers: map[process.ID]string{1: "127.0.0.1:0"}}
		for _, url := range urlsOfAStore(t, c) {
			var out strings.Builder
			require.NoError(t, parsed(t, "--to", url).Run(t.Context(), &out, new(notes).add))
			require.Contains(t, out.String(), "and ready")
		}
	}
}

func TestANewcomerRefusesTheCommand(t *testing.T) {
	other, err := api.Listen("127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, other.Close())
	c := host.Config{Join: true, Peers: map[process.ID]string{1: "127.0.0.1:0", 2: other.Addr().String()}}
	for _, url := range urlsOfAStore(t, c) {
		err := parsed(t, "--to", url).Run(t.Context(), nil, nil)
		require.ErrorContains(t, err, "p1 joins a cluster, and founds none")
	}
}

func TestTheCommandNamesAMissingFounder(t *testing.T) {
	other, err := api.Listen("127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, other.Close())
	n, err := node.Open(node.Config{
		Cluster: "demo", Process: 1, Dir: t.TempDir(), Log: "error", APITokens: []string{"right"},
		Peers: map[process.ID]string{1: "127.0.0.1:0", 2: other.Addr().String()},
	})
	require.NoError(t, err)
	defer n.Close()
	port, err := api.Listen("127.0.0.1:0")
	require.NoError(t, err)
	server := api.Serve(n, port)
	defer server.Close(t.Context())
	url := "http://" + port.Addr().String()

	require.ErrorContains(t, parsed(t, "--to", url).Run(t.Context(), nil, nil), "401")
	ctx, interrupt := context.WithCancel(t.Context())
	err = parsed(t, "--to", url, "--token", "right").Run(ctx, nil, func(string, ...any) { interrupt() })
	require.ErrorContains(t, err, "it is not connected to p2")
}
