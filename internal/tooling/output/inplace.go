package output

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// goesInPlace tells whether a file can be overwritten, after the attempt to replace it has ended with err.
// That is so for a mount point, and for a file in a directory that the user may not change.
func (c Content) goesInPlace(name string, err error) bool {
	fixed := errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS) ||
		errors.Is(err, syscall.EBUSY)
	if !fixed || c.New || c.Exact {
		return false
	}
	const ofOthers = 0o066 // The file keeps its permissions, so it must not show a secret.
	old, err := os.Stat(name)
	if err != nil || !old.Mode().IsRegular() || old.Mode()&ofOthers&^c.Mode != 0 {
		return false
	}
	f, err := os.OpenFile(name, os.O_WRONLY, 0)
	return err == nil && f.Close() == nil
}

// overwrite writes into a file that exists. By O_CREATE, Linux may refuse one that was planted in /tmp.
func (c Content) overwrite(name string) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, c.Mode)
	if err != nil {
		return err
	}
	_, err = f.Write(c.Bytes)
	return errors.Join(err, f.Sync(), f.Close())
}
