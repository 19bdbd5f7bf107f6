package node

import (
	"cmp"
	"errors"
	"maps"
	"reflect"
	"strconv"
	"strings"

	"paxon/internal/settings"
	"paxon/process"
	"paxon/seasons/catalog"
)

// Source says where a configuration comes from.
type Source struct {
	// File is the path of the file. It may be empty.
	File string
	// Environment has variables as os.Environ returns them. Each key has one that overrides the file: PAXON_
	// and the key's words in upper case, such as PAXON_RETAIN_BYTES or PAXON_TLS_CA. An empty variable counts
	// as absent, except that of a credential or its file. A name that resembles that of a key is an error.
	Environment []string
}

func (s Source) environment() settings.Environment {
	return settings.Environment{Prefix: "PAXON_", Variables: s.Environment, Reserved: []string{
		// Those of the tests, benchmarks and labs.
		"PAXON_BENCH_CHILD", "PAXON_ISOLATED", "PAXON_SEED", "PAXON_SOURCE",
		// Those of the commands for clients.
		"PAXON_TO", "PAXON_TOKEN", "PAXON_TOKEN_FILE", "PAXON_CA", "PAXON_CERT", "PAXON_KEY",
		// Those of the command of the key onLeader.
		"PAXON_LEADER", "PAXON_PREVIOUS_LEADER", "PAXON_IS_LEADER",
		// Common names that only resemble keys below joining.
		"PAXON_ROLE", "PAXON_TIMEOUT",
	}}
}

// Variables returns the names of the environment variables for the keys of a configuration.
func Variables[C any]() []string { return Source{}.environment().Names(reflect.TypeFor[C]()) }

// Loadable is a configuration that Load reads: Config, or that of a layer above.
type Loadable[C any] interface {
	Check() error
	Effective() C
}

// Loaded is a valid configuration, which knows where each value came from.
type Loaded[C Loadable[C]] struct {
	Config C
	// Ignored are the variables that begin with PAXON_ and stand for no key.
	Ignored []string

	origins
}

// Load reads a configuration and checks it, as ReadFile does, with the environment of the source. The
// functions run before the check. The error is a *ConfigError.
func Load[C Loadable[C]](from Source, what string, complete ...func(*C) error) (Loaded[C], error) {
	c, origins, ignored, err := load(from, what, complete...)
	return Loaded[C]{Config: c, Ignored: ignored, origins: origins}, err
}

// Explain returns all keys with their values as YAML, defaults included and secrets hidden. A comment marks
// each value that is not from the file.
func (l Loaded[C]) Explain() string {
	return settings.Annotate(l.Config.Effective(), func(key string) string {
		if variable := l.variables[key]; variable != "" {
			return "from " + variable
		}
		switch {
		case key == "join" && l.Given("joinAs") && !l.Given(key) && !l.Given("joining: via"):
			return "by joinAs"
		case (key == "process" || key == "variant") && !l.Given(key) && l.Given("joining: via"):
			return "until a member tells it"
		case !l.Given(key):
			return "default"
		}
		return ""
	})
}

// Changed returns the keys whose values differ from those of an earlier configuration.
func (l Loaded[C]) Changed(earlier Loaded[C]) []string {
	return settings.Changed(earlier.Config.Effective(), l.Config.Effective())
}

// origins says where the values of a configuration came from.
type origins struct {
	source    Source
	lines     map[string]int    // By key.
	variables map[string]string // By key.
}

// Given reports whether the file or the environment has a key.
func (o origins) Given(key string) bool { return o.lines[key] > 0 || o.variables[key] != "" }

// Locate adds the file and line, or the variable, to a *ConfigError. It returns its argument.
func (o origins) Locate(err error) error {
	wrong, ok := errors.AsType[*ConfigError](err)
	if !ok {
		return err
	}
	for _, other := range wrong.others {
		_ = o.Locate(other) // It changes its argument.
	}
	outer, _, _ := strings.Cut(wrong.Key, ": ")
	if variable := cmp.Or(o.variables[wrong.Key], o.variables[outer]); variable != "" {
		wrong.Variable = variable
		if wrong.Key == "process" && wrong.Came == "missing" {
			wrong.Came = "0"
			wrong.Expected += "; a StatefulSet counts its pods from 1 with ordinals.start: 1"
		}
		return err
	}
	wrong.File, wrong.Line = o.source.File, o.lines[wrong.Key]
	if wrong.Line == 0 {
		wrong.Line = o.lines[outer]
	}
	if wrong.File == "" && wrong.Came == "missing" {
		wrong.Variable = o.source.environment().Name(wrong.Key)
	}
	return err
}

// joining is implemented by configurations with the key joinAs.
type joining[C any] interface{ Joined() C }

// Joined returns the configuration with JoinAs applied: see there.
func (c Config) Joined() Config {
	_, founder := c.Peers[c.Process]
	if founder || c.JoinAs == "" || c.Process == 0 || len(c.Peers) == 0 || c.Enrolls() {
		return c
	}
	peers := map[process.ID]string{c.Process: c.JoinAs}
	maps.Copy(peers, c.Peers)
	c.Peers, c.Join = peers, true
	return c
}

// ReadConfigIn is ReadConfig for a program with seasons of its own. The file may name any variant of the
// catalog, which becomes the Composition. A nil catalog stands for that of ReadConfig.
func ReadConfigIn(c *catalog.Catalog, path string) (Config, error) {
	return readFile(path, "a node.yaml", composed(c))
}

// LoadConfigIn is ReadConfigIn for a file, an environment, or both.
func LoadConfigIn(c *catalog.Catalog, from Source) (Loaded[Config], error) {
	return Load(from, "a node.yaml", composed(c))
}

// composed sets the Composition of a configuration to the variant that the catalog has under that name.
func composed(of *catalog.Catalog) func(c *Config) error {
	return func(c *Config) error {
		if of == nil || c.Variant == "" && c.Enrolls() { // The cluster tells the variant then.
			return nil
		}
		v, err := of.ByName(c.variant())
		if err != nil {
			return c.variantError(err, of)
		}
		c.Variant, c.Composition = v.Name, &v
		return nil
	}
}

// variantError describes a variant that a catalog does not have.
func (c Config) variantError(err error, of *catalog.Catalog) error {
	wrong := &ConfigError{
		Key: "variant", Came: strconv.Quote(c.Variant), Expected: "one of " + of.Offered(), Err: err,
	}
	if unknown, ok := errors.AsType[*catalog.UnknownError](err); ok {
		wrong.Expected = unknown.Expected()
	} else {
		wrong.Came += ": " + err.Error()
	}
	return wrong
}
