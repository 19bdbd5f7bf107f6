package nodecmd

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/internal/ports"
	"paxon/node"
	"paxon/node/secure"
	"paxon/node/secure/securetest"
)

// statusOf returns the exit status of a start that fails, and all that it says.
func statusOf(t *testing.T, p Process, config string) (status int, said string) {
	t.Helper()
	require.NoError(t, os.WriteFile("start.yaml", []byte(config), 0o600))
	var log strings.Builder
	err := Run(t.Context(), p, node.Source{File: "start.yaml"}, &log)
	require.Error(t, err)
	if ended, is := errors.AsType[*cli.EndedError](err); is {
		return ended.Status, log.String()
	}
	if _, is := errors.AsType[*cli.UsageError](err); is {
		return 2, err.Error()
	}
	return 1, err.Error()
}

func section(key string, f secure.Files) string {
	return fmt.Sprintf("%s: {cert: %q, key: %q, ca: %q}\n", key, f.Cert, f.Key, f.CA)
}

// oldCA returns the file of a CA that has expired. The time of a bubble is the year 2000.
func oldCA(t *testing.T) string {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		_, own, err := secure.NewAuthority("old", time.Now().Add(time.Hour))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile("old.crt", own.Cert, 0o600))
	})
	return "old.crt"
}

func TestStatus2IsOnlyForWhatNoRestartCures(t *testing.T) {
	t.Chdir(t.TempDir())
	ca := securetest.New(t)
	good, foreign := ca.Process("c", 1), securetest.New(t).Process("c", 1)
	ca.Until = time.Now().Add(-time.Minute)
	expired, ofOther := ca.Process("c", 1), ca.Process("c", 2)
	wrongKey := secure.Files{Cert: expired.Cert, Key: good.Key, CA: good.CA}
	wrongCA := secure.Files{Cert: expired.Cert, Key: expired.Key, CA: foreign.CA}
	lateCA := secure.Files{Cert: good.Cert, Key: good.Key, CA: oldCA(t)}
	unmounted := secure.Files{Cert: "none/p1.crt", Key: good.Key, CA: good.CA}

	for _, kind := range []struct {
		process         Process
		config, clients string
	}{{Node{}, ofNode, "apiTLS"}, {KV{}, ofStore, "redisTLS"}} {
		for _, c := range []struct {
			keys, says string
			status     int
		}{
			{section("tls", expired), "expired at", 1},
			{section(kind.clients, expired), "expired at", 1},
			{section(kind.clients, lateCA), "expired at", 1},
			{section("tls", unmounted), "cannot be read", 1},
			{section("tls", wrongKey), "does not match", 2},
			{section("tls", ofOther), "use this process's certificate", 2},
			{section("tls", wrongCA), "unknown authority", 2},
			{section("tls", expired) + section(kind.clients, wrongKey), "does not match", 2},
		} {
			config := kind.config + "process: 1\n" + c.keys
			status, said := statusOf(t, kind.process, config)
			require.Contains(t, said, c.says)
			require.Equal(t, c.status, status, said)
			_, err := check(t, Check{}, config) // It requires the status 2.
			require.ErrorContains(t, err, c.says)
		}
	}
}

func TestAVolumeThatIsNotMountedYetGivesStatus1(t *testing.T) {
	t.Chdir(t.TempDir())
	free, err := ports.Free(2)
	require.NoError(t, err)
	keys := fmt.Sprintf("peers: {1: %s}\napi: %s\n", free[0], free[1])
	keys += "cluster: c\nprocess: 1\ndir: d\nvariant: summer\nmemory: none\n"
	status, said := statusOf(t, Node{}, keys)
	require.Contains(t, said, "memory: ")
	require.Equal(t, 1, status, said)
}
