package node

import (
	"cmp"
	"errors"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/node/internal/dirguard"
	"paxon/node/secure"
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
	if _, err := storage.Inspect(c.Dir, c.identity(variant, records, signer), c.Storage); err != nil {
		return AtKey("dir", err)
	}
	return c.checkObstacle()
}

// identity returns what the directory of a Node must agree with. The signer is nil without keys.
func (c Config) identity(variant, records string, signer *secure.Signer) storage.Identity {
	return storage.Identity{
		Cluster: c.Cluster, Process: c.Process, Variant: variant, Records: records,
		Members: c.founders(), Limits: c.EffectiveOptions().Agreed(), Keys: fingerprint(signer),
		Addresses: c.peersText(),
	}
}

// CheckDirectory is Config.CheckDirectory for registers.
func (c RegistersConfig) CheckDirectory() error {
	p, err := c.plan()
	if err != nil {
		return err
	}
	c.Storage.Volatile = !p.Variant.Recovers
	if _, err := storage.Inspect(c.Dir, p.Identity, c.Storage); err != nil {
		return AtKey("dir", err)
	}
	if err := c.config().checkObstacle(); err != nil {
		return err
	}
	return AtKey("dir", c.checkFounding())
}

// obstacle returns why no process may start on the directory, whatever its storage has, and the key that is
// at fault. It changes nothing. Each start asks it, and so does CheckDirectory.
func (c Config) obstacle() (key string, err error) {
	for _, o := range []struct {
		key   string
		check func() error
	}{
		{"dir", c.dir().CheckMounted},
		{"dir", c.dir().CheckBarred},
		{"dir", func() error { return checkRestored(c.Cluster, c.Dir, c.Join, c.Storage) }},
		{"disks", c.checkDisksUnused},
	} {
		if err := o.check(); err != nil {
			return o.key, err
		}
	}
	return "", nil
}

// dir returns the directory of the process, on its file system.
func (c Config) dir() dirguard.Dir {
	return dirguard.Dir{FS: cmp.Or(c.Storage.FS, vfs.Default), Path: c.Dir}
}

// checkObstacle is obstacle with a *ConfigError.
func (c Config) checkObstacle() error {
	key, err := c.obstacle()
	if _, is := errors.AsType[*ConfigError](err); is {
		return err
	}
	return AtKey(key, err)
}
