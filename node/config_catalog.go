package node

import (
	"errors"
	"strconv"

	"paxon/internal/settings"
	"paxon/seasons/catalog"
)

// ReadConfigIn is ReadConfig for a program with seasons of its own. The file may name any variant of the
// catalog, which becomes the Composition. A nil catalog stands for that of ReadConfig.
func ReadConfigIn(c *catalog.Catalog, path string) (Config, error) {
	config, _, err := readFile(path, "a node.yaml", composed(c))
	return config, err
}

// LoadConfigIn is ReadConfigIn for a file, an environment, or both.
func LoadConfigIn(c *catalog.Catalog, from Source) (Loaded[Config], error) {
	return Load(from, "a node.yaml", composed(c))
}

// ExplainConfigIn is Explain for a node.yaml that ReadConfigIn reads.
func ExplainConfigIn(c *catalog.Catalog, path string) (string, error) {
	config, given, err := readFile(path, "a node.yaml", composed(c))
	if err != nil {
		return "", err
	}
	return settings.Encode(config.Complete(), given), nil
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
