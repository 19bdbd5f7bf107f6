package node

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/seasons"
)

var goodEnvironment = []string{"PAXON_CLUSTER=demo", "PAXON_DIR=d", "PAXON_PEERS=1=a:1,2=b:1,3=c:1"}

func loadWith(variables ...string) (Loaded[Config], error) {
	return LoadConfigIn(nil, Source{Environment: append(variables, goodEnvironment...)})
}

func TestTheEnvironmentOverridesTheFile(t *testing.T) {
	path := writeConfig(t, goodConfig+"log: debug\napiTokens: [hunter2]\n")
	l, err := LoadConfigIn(nil, Source{File: path, Environment: []string{
		"PAXON_PROCESS=2", "PAXON_LIMITS_WINDOW=4", "PAXON_SEED=1", "PAXON_LEADER=1", "PAXON_COLOUR=red",
		`PAXON_ON_LEADER=echo "$PAXON_LEADER"`,
	}})
	require.NoError(t, err)
	assert.Equal(t, []string{"PAXON_COLOUR"}, l.Ignored)
	assert.Equal(t, Command{"/bin/sh", "-c", `echo "$PAXON_LEADER"`}, l.Config.OnLeader)
	for _, line := range []string{
		"process: 2  # from PAXON_PROCESS", "log: debug", "  window: 4  # from PAXON_LIMITS_WINDOW",
		"  suspect: " + Config{}.Effective().Timeouts.Suspect.String() + "  # default",
		"apiTokens: [(hidden)]",
	} {
		assert.Contains(t, l.Explain(), "\n"+line+"\n")
	}

	t.Setenv("PAXON_PROCESS", "2")
	c, err := ReadConfig(path)
	require.NoError(t, err)
	assert.EqualValues(t, 1, c.Process, "ReadConfig ignores the environment")
}

func TestErrorsNameTheVariable(t *testing.T) {
	for variables, says := range map[string]string{
		"":                "PAXON_PROCESS: missing: expected one of peers",
		"PAXON_PROCESS=4": "PAXON_PROCESS: 4: expected one of peers, [1 2 3]",
		"PAXON_PROCESS=0": "PAXON_PROCESS: 0: expected one of peers, [1 2 3]; a StatefulSet",
		"PAXON_PROCESS=1 PAXON_TLS_CERT=a PAXON_TLS_KEY=b": "PAXON_TLS_CA: missing",
		"PAXON_PROCESS=1 PAXON_RETAIN_BYTE=1":              "PAXON_RETAIN_BYTE: an unknown variable",
	} {
		_, err := loadWith(strings.Fields(variables)...)
		require.Error(t, err)
		assert.True(t, strings.HasPrefix(err.Error(), says), err.Error())
	}
}

func TestJoinAs(t *testing.T) {
	founder, err := loadWith("PAXON_PROCESS=3", "PAXON_JOIN_AS=d:1")
	require.NoError(t, err)
	assert.False(t, founder.Config.Join)
	assert.Equal(t, map[process.ID]string{1: "a:1", 2: "b:1", 3: "c:1"}, founder.Config.Peers)

	later, err := loadWith("PAXON_PROCESS=999", "PAXON_JOIN_AS=d:1")
	require.NoError(t, err)
	assert.True(t, later.Config.Join)
	assert.Equal(t, map[process.ID]string{1: "a:1", 2: "b:1", 3: "c:1", 999: "d:1"}, later.Config.Peers)
}

func TestOnlyANewProcessMayHaveTheAddressOfAFounder(t *testing.T) {
	for _, x := range []struct{ keys, refusal string }{
		{keys: "process: 4, joinAs: 'b:1', peers: {1: 'a:1', 2: 'b:1'}"},
		{keys: "process: 1, joinAs: 'b:1', peers: {2: 'a:1', 3: 'b:1'}"},
		{keys: "process: 4, joinAs: 'a:1', peers: {1: 'a:1'}"},
		{keys: "process: 4, joinAs: 'alias:1', listen: 'b:1', peers: {1: 'a:1', 2: 'b:1'}"},
		{keys: "process: 4, join: true, peers: {1: 'a:1', 2: 'b:1', 4: 'b:1'}"},
		{"process: 2, joinAs: 'a:1', peers: {1: 'a:1', 2: 'a:1'}", "not that of peers: 1"},
		{"process: 4, joinAs: 'a:1', peers: {1: 'a:1', 2: 'a:1'}", "not that of peers: 1"},
		{"process: 4, joinAs: 'a:1', api: 'a:1', peers: {1: 'a:1'}", "not that of peers: 4"},
	} {
		_, err := LoadConfigIn(nil, Source{File: writeConfig(t, "{cluster: c, dir: d, "+x.keys+"}")})
		if x.refusal == "" {
			assert.NoError(t, err, x.keys)
		} else {
			assert.ErrorContains(t, err, x.refusal, x.keys)
		}
	}
}

func TestJoinNeedsAMemberAndAVariantThatChanges(t *testing.T) {
	c := Config{Cluster: "c", Dir: "d", Process: 4, Peers: map[process.ID]string{4: "d:1"}, Join: true}
	require.ErrorContains(t, c.Check(), "join: no other process in peers")
	c.Peers[1] = "a:1"
	require.NoError(t, c.Check())
	c.Composition = new(seasons.Paxos())
	c.Composition.Fixed = "it has votes"
	require.ErrorContains(t, c.Check(), "expected one whose members can change: it has votes")
}

func TestCheckDirectoryBesideARunningProcess(t *testing.T) {
	c := Config{
		Cluster: "c", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Log: "error",
		Dir: filepath.Join(t.TempDir(), "d"), AutoInit: true,
	}
	c.Storage.SegmentBytes = 1 << 20
	require.NoError(t, c.CheckDirectory())
	require.NoDirExists(t, c.Dir)
	n, err := Open(c)
	require.NoError(t, err)
	require.NoError(t, c.CheckDirectory())
	require.NoError(t, n.Close())

	for says, change := range map[string]func(*Config){
		`belongs to cluster "c"`:  func(c *Config) { c.Cluster = "other" },
		`not to variant "paxos"`:  func(c *Config) { c.Variant = "paxos" },
		"window=16":               func(c *Config) { c.Limits.Window = 8 },
		"not of p1, p2":           func(c *Config) { c.Peers = map[process.ID]string{1: "a:1", 2: "b:1"} },
		"is not restored":         func(c *Config) { c.Cluster += "-restored-0123456789ab"; c.Dir += "2" },
		"is not the directory of": func(c *Config) { c.Dir = filepath.Dir(c.Dir) },
	} {
		other := c
		change(&other)
		assert.ErrorContains(t, other.CheckDirectory(), says)
	}

	agreed := filepath.Join(c.Dir, "agreed.json")
	require.NoError(t, os.Remove(agreed))
	require.NoError(t, c.CheckDirectory())
	require.NoFileExists(t, agreed, "a start writes the file again, and a check does not")
}

// FuzzLoad has any file and variable loaded without a panic. The explanation of a valid configuration is
// valid, and says the same.
func FuzzLoad(f *testing.F) {
	f.Add("preset: wan\nlimits: {window: 4}\n", "PAXON_TIMEOUTS_SUSPECT=3s")
	f.Add("tls: {cert: ./a, key: ./b, ca: ./c}\nonLeader: [a, '']\n", "PAXON_ON_LEADER=echo $A")
	f.Add("joinAs: d:1\n", "PAXON_PROCESS=7")
	f.Fuzz(func(t *testing.T, more, variable string) {
		from := Source{File: writeConfig(t, goodConfig+more), Environment: []string{variable}}
		l, err := LoadConfigIn(nil, from)
		if err != nil {
			require.ErrorAs(t, err, new(*ConfigError))
			return
		}
		if strings.Contains(l.Explain(), "(hidden)") || strings.ToValidUTF8(variable, "") != variable {
			return // Neither can be written as a file.
		}
		again, err := LoadConfigIn(nil, Source{File: writeConfig(t, l.Explain())})
		require.NoError(t, err)
		require.Empty(t, again.Changed(l))
	})
}
