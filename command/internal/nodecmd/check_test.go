package nodecmd

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/node/secure"
	"paxon/node/secure/credentials"
	"paxon/node/secure/securetest"
	"paxon/process"
)

const (
	three   = "cluster: c\ndir: d\npeers: {1: 127.0.0.1:1, 2: 127.0.0.2:1, 3: 127.0.0.3:1}\n"
	ofNode  = three + "api: 127.0.0.1:2\n"
	ofStore = three + "redis: 127.0.0.1:2\n"
)

// check runs a check of texts, as the files 1.yaml and so on of the working directory.
func check(t *testing.T, k Check, texts ...string) (string, error) {
	t.Helper()
	for i, text := range texts {
		k.Files = append(k.Files, fmt.Sprintf("%d.yaml", i+1))
		require.NoError(t, os.WriteFile(k.Files[i], []byte(text), 0o600))
	}
	k.Program.Name = "paxon"
	var out strings.Builder
	err := k.Run(&out)
	if err != nil {
		require.ErrorAs(t, err, new(*cli.UsageError))
	}
	return out.String(), err
}

func TestCheckTellsTheKind(t *testing.T) {
	t.Chdir(t.TempDir())
	out, err := check(t, Check{}, ofNode+"process: 1")
	require.NoError(t, err)
	assert.Contains(t, out, `process 1 of the cluster "c", for "paxon node"`)

	out, err = check(t, Check{Environment: []string{"PAXON_REDIS=127.0.0.1:2", "PAXON_REQUIREPASS=hunter2"}},
		three+"process: 2\nengine: ordered")
	require.NoError(t, err)
	assert.Contains(t, out, `for "paxon kv node"`)
	assert.Contains(t, out, "requirepass: (hidden)  # from PAXON_REQUIREPASS\n")
	assert.NoDirExists(t, "d")

	_, err = check(t, Check{}, ofStore+"requirepass: @hunter2")
	require.ErrorContains(t, err, "1.yaml:5: requirepass: a value that is not shown")
	_, err = check(t, Check{Environment: []string{"PAXON_REQUIREPASS=a"}}, ofNode+"process: 1")
	require.ErrorContains(t, err, "PAXON_REQUIREPASS: a variable of the other kind of process")
}

func TestCheckLooksAtTheMachine(t *testing.T) {
	t.Chdir(t.TempDir())
	ca := securetest.New(t)
	tls := func(key string, f secure.Files) string {
		return fmt.Sprintf("process: 1\n%s:\n  cert: %s\n  key: %s\n  ca: %s\n", key, f.Cert, f.Key, f.CA)
	}
	_, err := check(t, Check{}, ofNode+tls("tls", ca.Process("c", 1)))
	require.NoError(t, err)
	keyless := ca.Client()
	keyless.Key = "none"
	inFile := strings.Replace(ofNode, "dir: d", "dir: "+filepath.Join("1.yaml", "d"), 1)
	for text, says := range map[string]string{
		ofNode + tls("tls", ca.Process("c", 2)):               "1.yaml:7: tls: cert: ",
		ofStore + tls("tls", ca.Process("other", 1)):          "paxon://p1/c",
		ofNode + tls("apiTLS", keyless):                       "1.yaml:8: apiTLS: key: ",
		ofStore + tls("redisTLS", keyless):                    "1.yaml:8: redisTLS: key: ",
		ofNode + "process: 1\napiTokenFile: none":             "1.yaml:6: apiTokenFile: ",
		ofStore + "process: 1\nrequirepassFile: none":         "1.yaml:6: requirepassFile: ",
		ofNode + "process: 1\nonLeader: [./none]":             "1.yaml:6: onLeader: ",
		ofNode + "process: 1\nvariant: summer\ndisks: [none]": "1.yaml:7: disks: ",
		inFile + "process: 1":                                 "1.yaml:2: dir: ",
	} {
		_, err := check(t, Check{}, text)
		assert.ErrorContains(t, err, says, text)
		_, err = check(t, Check{KeysOnly: true}, text)
		assert.NoError(t, err, text)
	}
}

func TestCheckAcceptsANewProcessOnTheMachineOfAFounder(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, common := range []string{ofNode, ofStore, ofStore + "engine: ordered\n"} {
		newcomer := common + "process: 4\njoinAs: 127.0.0.3:1"
		out, err := check(t, Check{KeysOnly: true}, common+"process: 1", newcomer)
		require.NoError(t, err)
		assert.NotContains(t, out, "Note:")
		out, err = check(t, Check{KeysOnly: true}, common+"process: 3", newcomer)
		require.NoError(t, err)
		assert.Contains(t, out, "Note: 2.yaml has the address 127.0.0.3:1, as 1.yaml has.")
	}
}

func TestCheckComparesFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	k := Check{KeysOnly: true, Environment: []string{"PAXON_PROCESS=1"}}
	second := ofNode + "process: 2\n"
	proxied := strings.Replace(second, "127.0.0.3:1", "proxy:1", 1) + "variant: spring+fall"
	out, err := check(t, k, ofNode+"process: 1", proxied, ofNode+"process: 4\njoinAs: 127.0.0.4:1")
	require.NoError(t, err)
	assert.Contains(t, out, "Note: 2.yaml has process 3 at proxy:1, and 1.yaml at 127.0.0.3:1.\n")
	assert.Contains(t, out, "The 3 files agree")

	for text, says := range map[string]string{
		ofNode + "process: 1":                             "2.yaml:5: process: 1: expected an id",
		ofStore + "process: 2":                            "2.yaml: a file for kv node",
		second + "variant: paxos":                         "paxos: expected fall+spring, as in 1.yaml",
		second + "limits: {window: 8}":                    "2.yaml:6: limits: window: 8: expected 16",
		second + "tls: {cert: a, key: b, ca: c}":          "2.yaml:6: tls: TLS: expected no TLS",
		second + "timeouts: {heartbeat: 1s, suspect: 9s}": "heartbeat: 1s: expected less than suspect",
		strings.Replace(second, "3:", "4:", 1):            "peers: the ids [1 2 4]: expected the ids [1 2 3]",
		strings.Replace(second, "r: c", "r: x", 1):        `2.yaml:1: cluster: "x": expected "c"`,
		second + "log: loud":                              `2.yaml:6: log: "loud"`,
	} {
		out, err := check(t, k, ofNode+"process: 1", text)
		assert.ErrorContains(t, err, says, text)
		assert.NotContains(t, out, "agree")
	}
	_, err = check(t, k, ofStore+"process: 1", ofStore+"process: 2\nprepare: 3\naccept: 1")
	assert.ErrorContains(t, err, "2.yaml:6: prepare: 3: expected 2")
}

func TestCheckComparesTheKeysOfAByzantineVariant(t *testing.T) {
	t.Chdir(t.TempDir())
	text := func(dir credentials.Dir, p process.ID) string {
		require.NoError(t, dir.Make("c", []process.ID{1, 2, 3, 4}, 0))
		tls, keys := dir.TLS(p), dir.Keys(p)
		return fmt.Sprintf("cluster: c\ndir: d\npeers: {1: a:1, 2: b:1, 3: c:1, 4: d:1}\n"+
			"api: 127.0.0.1:2\nprocess: %d\nvariant: byzantine\n"+
			"tls: {cert: %s, key: %s, ca: %s}\nkeys: {private: %s, public: %s}\n",
			p, tls.Cert, tls.Key, tls.CA, keys.Private, keys.Public)
	}
	_, err := check(t, Check{}, text("a", 1), text("a", 2))
	require.NoError(t, err)
	_, err = check(t, Check{}, text("a", 1), text("b", 2)+"limits: {batchBytes: 5000}")
	require.ErrorContains(t, err, "2.yaml:8: keys: public: keys of processes with the fingerprint")
	require.ErrorContains(t, err, "2.yaml:9: limits: batchBytes: 5000")
	_, err = check(t, Check{}, strings.Replace(text("a", 1), "p1.sign", "p2.sign", 1))
	require.ErrorContains(t, err, "1.yaml:8: keys: private: ")
}

func TestCheckWarnsOfANameThatIsLoopback(t *testing.T) {
	t.Chdir(t.TempDir())
	const apart = "peers: {1: localhost:1, 2: 203.0.113.2:1}"
	cases := map[string]bool{
		apart:                           true,
		apart + "\nlisten: 0.0.0.0:1":   false,
		apart + "\nlisten: 127.0.0.1:1": false,

		"peers: {1: localhost:1, 2: localhost:2}":                          false,
		"peers: {1: 203.0.113.1:1, 2: 203.0.113.2:1}\nlisten: localhost:1": false,
	}
	here, err := net.InterfaceAddrs()
	require.NoError(t, err)
	for _, a := range here {
		peer := net.JoinHostPort(a.(*net.IPNet).IP.String(), "2")
		cases[fmt.Sprintf("peers: {1: localhost:1, 2: %q}", peer)] = false
	}
	for keys, warns := range cases {
		for _, kind := range []string{"api", "engine: ordered\nredis"} {
			const common = ": localhost:9\ncluster: c\ndir: d\nprocess: 1\ntrustedNetwork: [links]\n"
			out, err := check(t, Check{}, kind+common+keys)
			require.NoError(t, err)
			assert.Equal(t, warns, strings.Contains(out, "is the loopback address"), out)
		}
	}
}

func TestAnImmutableFolderMeansAMissingVolume(t *testing.T) {
	require.ErrorContains(t, unwritable(syscall.EPERM), "mount its volume")
	require.ErrorContains(t, unwritable(syscall.EACCES), "check as the user of the process")
}
