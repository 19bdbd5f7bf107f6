package node

import (
	"cmp"
	"fmt"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/node/internal/volumes"
)

// checkMounted refuses a start at or below a mount point of /etc/fstab that lacks its volume. The true
// directory is probably on that volume, and the one below the mount point is empty or outdated. The error is
// no *ConfigError, so that a supervisor tries again.
func (c Config) checkMounted() error {
	point := volumes.Missing(cmp.Or(c.Storage.FS, vfs.Default), c.Dir)
	if point == "" {
		return nil
	}
	return fmt.Errorf("node: %s may be empty or outdated, because %s has a volume for %s "+
		"that is not mounted: mount it, or remove that line if the volume is no longer in use",
		c.Dir, volumes.Fstab, point)
}
