package node

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"paxon/process"
)

const typicalConfig = `# Process 1 of three.
cluster: Zürich orders
process: 1
dir: ./data/1
peers:
  1: 10.0.0.1:7101
  2: 10.0.0.2:7101
  3: 10.0.0.3:7101
listen: 0.0.0.0:7101
api: 127.0.0.1:7201
codec: msgpack
retainBytes: 1000000
`

// One configuration is read in the forms that different editors and systems give it.
func TestConfigsAsPeopleSaveThem(t *testing.T) {
	want := Config{
		Cluster: "Zürich orders", Process: 1, Dir: "./data/1", Listen: "0.0.0.0:7101", API: "127.0.0.1:7201",
		Peers: map[process.ID]string{1: "10.0.0.1:7101", 2: "10.0.0.2:7101", 3: "10.0.0.3:7101"},
		Codec: "msgpack", RetainBytes: 1e6,
	}
	replace := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(typicalConfig) }
	encoder := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder()
	utf16, err := encoder.String(replace("\n", "\r\n"))
	require.NoError(t, err)
	for name, text := range map[string]string{
		"as it is":            typicalConfig,
		"byte order mark":     "\ufeff" + typicalConfig,
		"UTF-16":              utf16,
		"Windows line ends":   replace("\n", "\r\n"),
		"old Mac line ends":   replace("\n", "\r"),
		"mixed line ends":     strings.Replace(typicalConfig, "\n", "\r\n", 4),
		"no last line end":    strings.TrimSuffix(typicalConfig, "\n"),
		"blank lines":         replace("dir:", "   \n\ndir:") + "\n\n",
		"spaces at the end":   replace("\n", "  \n"),
		"comments":            replace("orders", "orders  # ours", "7101\n", "7101 # a link\n"),
		"numbers in quotes":   replace("process: 1", "process: '1'", "  2:", `  "2":`, "1000000", "'1e6'"),
		"no-break spaces":     replace(": ", ":\u00a0", "  1:", "\u00a0\u00a01:"),
		"a marker at the top": "---\n" + typicalConfig,
		"keys in capitals":    replace("cluster:", "Cluster:", "retainBytes:", "RETAINBYTES:"),
		"a size":              replace("1000000", "1MB"),
		"JSON": `{"cluster": "Zürich orders", "process": 1, "dir": "./data/1", "codec": "msgpack",
			"peers": {"1": "10.0.0.1:7101", "2": "10.0.0.2:7101", "3": "10.0.0.3:7101"},
			"listen": "0.0.0.0:7101", "api": "127.0.0.1:7201", "retainBytes": 1000000}`,
	} {
		t.Run(name, func(t *testing.T) {
			c, err := ReadConfig(writeConfig(t, text))
			require.NoError(t, err)
			require.Equal(t, want, c)
		})
	}
}

// Where a guess could be wrong, there is an error with the reason.
func TestConfigsThatCannotBeUnderstood(t *testing.T) {
	windows, err := charmap.Windows1252.NewEncoder().String(typicalConfig)
	require.NoError(t, err)
	replace := func(old, replacement string) string {
		require.Contains(t, typicalConfig, old)
		return strings.Replace(typicalConfig, old, replacement, 1)
	}
	for _, test := range []struct{ text, says string }{
		{windows, ":2: the byte 0xFC, which is not UTF-8: expected UTF-8: save the file"},
		{"", "nothing in it"},
		{"```yaml\n" + typicalConfig + "```\n", "node.yaml:1: \"```yaml\": expected no Markdown"},
		{replace("h o", "h\u00a0o"), `node.yaml:2: cluster: "Zürich\u00a0orders"`},
		{replace("  1:", "\t1:"), `node.yaml:6: "\t1: 10.0.0.1:7101": expected spaces`},
		{replace("./data", "~/data"), `node.yaml:4: dir: "~/data/1": expected it written out`},
		{replace("msgpack", "msgpack."), `node.yaml:11: codec: "msgpack."`},
		{typicalConfig + "---\n" + typicalConfig, "node.yaml:15: a second document"},
		{replace("retainBytes", "retain_bytes"), "expected retainBytes, or another one of cluster"},
	} {
		_, err := ReadConfig(writeConfig(t, test.text))
		require.ErrorContains(t, err, test.says)
	}
}

// The output of --check is a configuration with the same meaning.
func TestExplainedConfigsAreReadTheSame(t *testing.T) {
	path := writeConfig(t, typicalConfig)
	loaded, err := Load[Config](Source{File: path}, "a node.yaml")
	require.NoError(t, err)
	text := loaded.Explain()
	require.Contains(t, text, "variant: fall+spring  # default\n")
	require.Contains(t, text, "codec: msgpack\n")
	given, err := ReadConfig(path)
	require.NoError(t, err)
	again, err := ReadConfig(writeConfig(t, text))
	require.NoError(t, err)
	require.Equal(t, given.Effective(), again)
	_, err = Load[Config](Source{File: writeConfig(t, "process: 1")}, "a node.yaml")
	require.ErrorContains(t, err, "cluster: missing")
}
