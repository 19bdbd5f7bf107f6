//go:build !linux

package storage

import (
	"errors"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// enableDirect fails: only on Linux does Preallocate reserve room.
func enableDirect(vfs.File) error { return errors.ErrUnsupported }

// hugePage returns ordinary memory of hugePageBytes.
func hugePage() (page []byte, free func() error, err error) {
	return make([]byte, hugePageBytes), func() error { return nil }, nil
}
