//go:build long

package storage

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func TestAnyWriteOfReservedSegmentsCanFail(t *testing.T) {
	withReserved(t, 1, func(on func(vfs.FS) vfs.FS) { anyWriteCanFail(t, on) })
}
