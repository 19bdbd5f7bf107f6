package command_test

import (
	"crypto/tls"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/certscmd"
	"paxon/command/internal/cli"
	"paxon/node/secure"
	"paxon/node/secure/credentials"
	"paxon/process"
)

func contents(t *testing.T, dir string) map[string]string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	all := map[string]string{}
	for _, e := range entries {
		content, err := os.ReadFile(filepath.Join(dir, e.Name()))
		require.NoError(t, err)
		all[e.Name()] = string(content)
		info, err := e.Info()
		require.NoError(t, err)
		assert.Equal(t, strings.HasSuffix(e.Name(), ".key"), info.Mode().Perm() == 0o600, e.Name())
	}
	return all
}

func TestACAGrowsAndNothingIsLost(t *testing.T) {
	o := certscmd.Options{Cluster: "bücher / 1", Dir: filepath.Join(t.TempDir(), "new", "certs"), Days: 2}
	var out strings.Builder
	require.NoError(t, certscmd.Run(o, []string{"1", "p2=db2.example.com:7101,10.0.0.2"}, &out))
	assert.Contains(t, out.String(), "tls: {cert: ")
	first := contents(t, o.Dir)
	require.Len(t, first, 8, "the CA, two processes and a client")

	require.ErrorContains(t, certscmd.Run(o, []string{"3", "1"}, io.Discard), "p1.crt exists")
	require.Equal(t, first, contents(t, o.Dir))

	require.NoError(t, certscmd.Run(o, []string{"65535"}, io.Discard))
	o.Renew = true
	require.NoError(t, certscmd.Run(o, []string{"2"}, io.Discard)) // It keeps its hosts.
	now := contents(t, o.Dir)
	require.Len(t, now, 10)
	for name, content := range first {
		assert.Equal(t, strings.HasPrefix(name, "p2."), content != now[name], name)
	}
	root, rootKey := o.Files("ca")
	for _, p := range []process.ID{1, 2, 65535} {
		cert, key := o.Files(p.String())
		require.NoError(t, secure.Files{Cert: cert, Key: key, CA: root}.CheckProcess(o.Cluster, p))
	}
	pair, err := tls.LoadX509KeyPair(o.Files("p2"))
	require.NoError(t, err)
	for _, host := range []string{"db2.example.com", "10.0.0.2", "localhost", "127.0.0.1"} {
		assert.NoError(t, pair.Leaf.VerifyHostname(host))
	}

	require.NoError(t, os.Remove(rootKey))
	require.ErrorContains(t, certscmd.Run(o, []string{"4"}, io.Discard), "ca.key\" cannot be read")
	require.Equal(t, first["ca.crt"], contents(t, o.Dir)["ca.crt"])
}

func TestMistakesInTheCommandLine(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "certs")
	refused := func(reason string, change func(o *certscmd.Options), processes ...string) {
		t.Helper()
		o := certscmd.Options{Cluster: "c", Dir: dir, Days: 1}
		if change != nil {
			change(&o)
		}
		err := certscmd.Run(o, processes, io.Discard)
		var usage *cli.UsageError
		require.ErrorAs(t, err, &usage)
		assert.ErrorContains(t, err, reason)
		assert.NoDirExists(t, dir)
	}
	refused("no process", nil)
	refused("the number of a process", nil, "0")
	refused("the number of a process", nil, "1,2")
	refused(`the host ""`, nil, "1=")
	refused(`the host "https://a"`, nil, "1=https://a")
	refused("p1 is given twice", nil, "1", "p1")
	refused("--cluster is missing", func(o *certscmd.Options) { o.Cluster = "" }, "1")
	refused("--days 0", func(o *certscmd.Options) { o.Days = 0 }, "1")
	for _, name := range []string{"ca", "p1", "../up", ""} {
		refused("--client", func(o *certscmd.Options) { o.Clients = []string{name} })
	}
}

func TestKeysThatSignAreAddedAndNeverReplaced(t *testing.T) {
	o := certscmd.Options{Cluster: "c", Dir: t.TempDir(), Days: 1, Signing: true}
	var out strings.Builder
	require.NoError(t, certscmd.Run(o, []string{"1", "2"}, &out))
	assert.Contains(t, out.String(), "keys: {private: ")
	first := contents(t, o.Dir)

	o.Renew, o.Clients = true, []string{"client", "shop"}
	require.NoError(t, certscmd.Run(o, []string{"2", "3"}, io.Discard))
	now, dir := contents(t, o.Dir), credentials.Dir(o.Dir)
	assert.True(t, strings.HasPrefix(now["public.keys"], first["public.keys"]))
	assert.Equal(t, first["p2.sign.key"], now["p2.sign.key"])
	for name, id := range map[string]process.ID{"p1": 1, "p2": 2, "p3": 3, "client": 1000, "shop": 1001} {
		s, err := secure.KeyFiles{Private: dir.Private(name), Public: dir.Public()}.Open("c")
		require.NoError(t, err)
		assert.Equal(t, id, s.ID())
		assert.Len(t, s.Keys(), 5)
	}
	require.ErrorContains(t, certscmd.Run(o, []string{"1000"}, io.Discard), "where the keys of clients begin")
}

func TestRunsAtOnceLoseNoKey(t *testing.T) {
	o := certscmd.Options{Cluster: "c", Dir: t.TempDir(), Days: 2, Signing: true}
	var runs sync.WaitGroup
	for _, p := range []string{"1", "2", "3", "4"} {
		runs.Go(func() { assert.NoError(t, certscmd.Run(o, []string{p}, io.Discard)) })
	}
	runs.Wait()
	keys, err := secure.ReadPublicKeys(credentials.Dir(o.Dir).Public())
	require.NoError(t, err)
	require.Equal(t, []process.ID{1, 2, 3, 4, process.FirstClientKey}, keys.IDs())
}
