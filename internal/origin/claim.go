package origin

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/process"
)

// claimName is the folder on a shared disk with the origin of its first founder.
const claimName = "origin"

// None is what a founder claims whose state machine has begun on no backup.
const None = "none"

// Claim durably gives a shared disk the origin of a founder, unless it has one. It returns the origin of the
// disk. Of several founders only one succeeds, because no rename replaces a folder that holds a file.
func (f File) Claim(disk string, p process.ID) (File, error) {
	claim := filepath.Join(disk, claimName)
	prepared := fmt.Sprintf("%s.%v.tmp", claim, p)
	if err := os.MkdirAll(prepared, 0o755); err != nil { // The founders may be different users.
		return File{}, err
	}
	if err := f.Write(vfs.Default, prepared); err != nil {
		return File{}, err
	}
	renameErr := os.Rename(prepared, claim)
	found, err := decode(vfs.Default, filepath.Join(claim, FileName))
	if err != nil {
		return File{}, errors.Join(renameErr, err)
	}
	return found, cmp.Or(os.RemoveAll(prepared), durable.SyncDir(vfs.Default, disk))
}
