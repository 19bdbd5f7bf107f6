package launch

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/internal/settings"
	"paxon/node/secure"
)

// Path is a file of one process in the directory of a cluster. Without a suffix it is the storage directory.
func Path(dir string, id int, suffix string) string {
	return filepath.Join(dir, strconv.Itoa(id)+suffix)
}

// Config is the configuration of "paxon node" or "paxon kv node". Each field is the key of that name in
// docs/configuration.md. The file leaves out the keys of zero fields.
type Config struct {
	Cluster string
	Process int
	Variant string
	API     string
	Redis   string
	Fsync   *bool
	Disks   []string
	Memory  string
	TLS     *secure.Files
	Keys    *secure.KeyFiles
	// Addresses and Peers are by the id of the process.
	Addresses, Peers map[int]string
	Join, AutoInit   bool
	// JoinAs, Listen, Name and Via are for a process that asks for its number. Via is a key below joining.
	JoinAs, Listen, Name string
	Via                  []string
	Engine               string
	SplitCommands        bool
	RequirepassFile      string
	// TrustedNetwork stands for both words of that key.
	TrustedNetwork bool
}

// Write replaces the file of the process in the directory of a cluster, which also gets its storage.
func (c Config) Write(dir string) error {
	var y yaml
	y.word("cluster", c.Cluster)
	y.word("process", strconv.Itoa(c.Process))
	y.word("variant", c.Variant)
	y.path("dir", Path(dir, c.Process, ""))
	y.word("api", c.API)
	y.word("redis", c.Redis)
	if c.Fsync != nil {
		y.word("fsync", strconv.FormatBool(*c.Fsync))
	}
	if len(c.Disks) > 0 {
		y.line("disks:")
	}
	for _, path := range c.Disks {
		y.line("  - " + settings.Quote(path))
	}
	y.path("memory", c.Memory)
	if c.TLS != nil {
		y.line("tls:")
		y.path("  cert", c.TLS.Cert)
		y.path("  key", c.TLS.Key)
		y.path("  ca", c.TLS.CA)
	}
	if c.Keys != nil {
		y.line("keys:")
		y.path("  private", c.Keys.Private)
		y.path("  public", c.Keys.Public)
	}
	var pairs []string
	for _, id := range slices.Sorted(maps.Keys(c.Addresses)) {
		pairs = append(pairs, fmt.Sprintf("%d: %s", id, settings.Quote(c.Addresses[id])))
	}
	if len(pairs) > 0 {
		y.word("addresses", "{"+strings.Join(pairs, ", ")+"}")
	}
	y.path("joinAs", c.JoinAs)
	y.path("listen", c.Listen)
	y.word("name", c.Name)
	if len(c.Via) > 0 {
		y.line("joining:")
		y.word("  via", "["+strings.Join(c.Via, ", ")+"]")
	} else {
		y.line("peers:")
	}
	for _, id := range slices.Sorted(maps.Keys(c.Peers)) {
		y.word("  "+strconv.Itoa(id), c.Peers[id])
	}
	if c.Join {
		y.word("join", "true")
	}
	if c.AutoInit {
		y.word("autoInit", "true")
	}
	if c.TrustedNetwork {
		y.word("trustedNetwork", "[links, clients]")
	}
	y.word("engine", c.Engine)
	if c.SplitCommands {
		y.word("splitCommands", "true")
	}
	y.path("requirepassFile", c.RequirepassFile)
	return durable.Replace(vfs.Default, Path(dir, c.Process, ".yaml"), y)
}

// yaml is the text of a file.
type yaml []byte

func (y *yaml) line(text string) { *y = fmt.Appendln(*y, text) }

// word adds a key whose value needs no quotes, unless the value is empty.
func (y *yaml) word(key, value string) {
	if value != "" {
		y.line(key + ": " + value)
	}
}

// path is word for a value that may have any character.
func (y *yaml) path(key, value string) {
	if value != "" {
		y.word(key, settings.Quote(value))
	}
}
