package node

import (
	"cmp"
	"errors"
	"fmt"

	"paxon/caspaxos"
	"paxon/node/storage"
	"paxon/wire"
)

// CheckDirectory returns a *ConfigError if Dir belongs to another process, or to a cluster with other members
// or limits. It changes and locks nothing, so the process may be running. The configuration must be valid.
func (c Config) CheckDirectory() error {
	if c.Enrolls() {
		j, err := storage.ReadJoin(c.Dir, c.Storage)
		switch {
		case errors.Is(err, storage.ErrNotJoined):
			return c.explainJoin(err)
		case err != nil:
			return AtKey("dir", err)
		case j.Process == 0:
			return c.inspect("", "")
		}
		if c, err = c.enrolled(j); err != nil {
			return err
		}
	}
	variant, err := c.composition()
	if err != nil {
		return err
	}
	records, err := wire.New(c.codec(), anys(variant.Records())...)
	if err != nil {
		return err
	}
	c.Storage.Volatile = !variant.Recovers
	return c.inspect(variant.Name, recordFormat(variant, records))
}

// CheckDirectoryOf is CheckDirectory for a layer that chooses the composition itself. The function gets the
// name of the variant in the directory, if there is one, and may refuse it.
func (c Config) CheckDirectoryOf(accept func(variant string) error) error {
	id := storage.Identity{Cluster: c.Cluster, Process: c.Process}
	variant, err := storage.Inspect(c.Dir, id, c.Storage)
	if err == nil && variant != "" {
		err = accept(variant)
	}
	if err != nil {
		return AtKey("dir", err)
	}
	return c.inspect(variant, "")
}

func (c Config) inspect(variant, records string) error {
	signer, _ := c.signer() // CheckFiles returns the error.
	_, err := storage.Inspect(c.Dir, storage.Identity{
		Cluster: c.Cluster, Process: c.Process, Variant: variant, Records: records,
		Members: c.founders(), Limits: c.EffectiveOptions().Agreed(), Keys: fingerprint(signer),
	}, c.Storage)
	err = cmp.Or(err, c.checkMounted(), c.checkBarred())
	return cmp.Or(AtKey("dir", err), checkRestored(c.Cluster, c.Dir, c.Join, c.Storage),
		AtKey("disks", c.checkDisksUnused()))
}

// CheckDirectory is Config.CheckDirectory for registers.
func (c RegistersConfig) CheckDirectory() error {
	variant, err := c.registers()
	if err != nil {
		return err
	}
	records, err := wire.New(c.codec(), anys(caspaxos.Records())...)
	if err != nil {
		return err
	}
	c.Storage.Volatile = !variant.Recovers
	_, err = storage.Inspect(c.Dir, storage.Identity{
		Cluster: c.Cluster, Process: c.Process, Variant: c.variant(),
		Records: fmt.Sprint(caspaxos.Format, "-", records.Fingerprint()),
	}, c.Storage)
	err = cmp.Or(err, c.founding().checkMounted(), c.founding().checkBarred(), c.checkFounding())
	return cmp.Or(AtKey("dir", err), checkRestored(c.Cluster, c.Dir, c.Join, c.Storage))
}
