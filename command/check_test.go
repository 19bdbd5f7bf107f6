package command

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCheck(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "paxon.yaml")
	data := filepath.Join(dir, "data")
	common := "cluster: demo\nprocess: 1\npeers: {1: 127.0.0.1:7101}\ndir: " + data + "\n"
	for _, test := range []struct {
		command              []string
		address, more, other string
	}{
		{[]string{"node"}, "api: 127.0.0.1:7201\n", "", "redis"},
		{[]string{"kv", "node"}, "redis: 127.0.0.1:6379\n", "engine: ordered\n", "api"},
	} {
		args := slices.Concat(test.command, []string{"--check", "--config", path})
		require.NoError(t, os.WriteFile(path, []byte(common+test.address+test.more), 0o600))
		r := paxon(t, "", args...)
		require.Zero(t, r.status, r.stderr)
		require.Contains(t, r.stdout, "paxon.yaml is valid.\n")
		require.Contains(t, r.stdout, "does not exist: the first start makes it. If this process has run")
		require.Contains(t, r.stdout, "\n"+test.address)
		require.Contains(t, r.stdout, "\nlog: info  # default\n")
		require.NoDirExists(t, data, "nothing is started")

		for mistake, says := range map[string]string{
			"":                             ": missing: expected host:port",
			test.other + ": 127.0.0.1:1\n": "paxon.yaml:5: " + test.other + ": an unknown key",
		} {
			require.NoError(t, os.WriteFile(path, []byte(common+mistake), 0o600))
			r = paxon(t, "", args...)
			require.Equal(t, 2, r.status)
			require.Contains(t, r.stderr, says)
		}
	}
	r := paxon(t, "", "node", "--check")
	require.Equal(t, 2, r.status)
	require.Contains(t, r.stderr, "no --config")
}

func TestCheckNamesAllMistakes(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "paxon.yaml")
	common := "cluster: demo\nprocess: 1\npeers: {1: 10.0.0.1:7101}\ndir: " + t.TempDir() + "\n"
	for keys, mistakes := range map[string][]string{
		"apii: a\nretainBytes: much\ntimeouts: {tock: 1s}\n": {
			":5: apii: an unknown key", ":6: retainBytes: ", ":7: timeouts: tock: an unknown key",
		},
		"api: nowhere\npreset: man\ntrustedNetwork: [all]\n": {
			":5: api: ", ":7: trustedNetwork: ", ":6: preset: ",
		},
		"api: 10.0.0.1:7201\nonLeader: [/missing]\napiTLS: {cert: no.pem, key: no.key}\n": {
			": tls: ", ":5: api: ", ":7: apiTLS: ", ":6: onLeader: ",
		},
		"redis: 10.0.0.1:6379\nmetrics: 10.0.0.1:9101\n": {
			": tls: ", ":5: redis: ", ":6: metrics: ", ": engine: missing",
		},
		// What follows a mistake in a secret may be the rest of it.
		"redis: 127.0.0.1:6379\nrequirepass:\nhunter: two\n": {":6: requirepass: "},
		"redis: 127.0.0.1:6379\nrequirepas:\nhunter: two\n":  {":6: requirepas: "},
	} {
		require.NoError(t, os.WriteFile(path, []byte(common+keys), 0o600))
		r := paxon(t, "", "check", "--config", path)
		require.Equal(t, 2, r.status)
		require.Equal(t, len(mistakes), strings.Count(r.stderr, "paxon.yaml"), r.stderr)
		for _, mistake := range mistakes {
			require.Contains(t, r.stderr, "paxon.yaml"+mistake)
		}
	}
}

func TestEachStepOfACheckNamesAllItsMistakes(t *testing.T) {
	path := filepath.Join(t.TempDir(), "paxon.yaml")
	common := "cluster: demo\npeers: {1: 127.0.0.1:7101}\ndir: DIR\n"
	dirs := map[string]string{"directory and disks": filepath.Dir(path)} // It has a foreign file.
	const api, store = "process: 1\napi: 127.0.0.1:7201\n", "process: 1\nengine: ordered\n"
	const redis = store + "redis: 127.0.0.1:6379\n"
	keyAtLine := regexp.MustCompile(`paxon\.yaml:\d+: (\w+)`)
	const files = "TLS: {cert: no.pem, key: no.key}\n"
	for name, test := range map[string]struct{ command, keys, mistakes string }{
		"names and peers": {"check", "process: 2\nvariant: none\n", "variant process"},
		"files of a node": {"check", api + "api" + files + "apiTokenFile: no\n", "apiTLS apiTokenFile"},
		"files of a store": {
			"check", redis + "redis" + files + "requirepassFile: no\n", "redisTLS requirepassFile",
		},
		"directory and disks": {"check", api + "variant: summer\ndisks: [none]\n", "dir disks"},
		"keys by the flag":    {"node --check", api + "one: 1\ntwo: 2\n", "one two"},
		"open ports by the flag": {
			"kv node --check", store + "redis: 10.0.0.1:6379\nmetrics: 10.0.0.1:9101\n", "redis metrics",
		},
		"nothing after a swallowed secret": {
			"check", redis + "commandTimeout: 1s requirepass\nhunter: two\n", "commandTimeout",
		},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.Replace(common, "DIR", cmp.Or(dirs[name], t.TempDir()), 1) + test.keys
			require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
			r := paxon(t, "", append(strings.Fields(test.command), "--config", path)...)
			require.Equal(t, 2, r.status)
			var named []string
			for _, match := range keyAtLine.FindAllStringSubmatch(r.stderr, -1) {
				named = append(named, match[1])
			}
			require.ElementsMatch(t, strings.Fields(test.mistakes), named, r.stderr)
		})
	}
}
