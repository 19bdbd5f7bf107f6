package dirs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// CheckOwner returns an error if a directory belongs to another user than that one or root. The same holds
// for a link or folder on its path that anybody could have made, as in /dev/shm or /tmp. The directory need
// not exist.
func CheckOwner(dir string, user int) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if err := checkOwner(os.Stat, dir, user); err != nil {
		return err
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		const writableByAll = 0o002
		if above, err := os.Stat(filepath.Dir(dir)); err != nil || above.Mode()&writableByAll == 0 {
			continue
		}
		if err := checkOwner(os.Lstat, dir, user); err != nil {
			return err
		}
	}
	return nil
}

func checkOwner(stat func(string) (fs.FileInfo, error), path string, user int) error {
	info, err := stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	if owner, known := Owner(info); known && owner != user && owner != 0 {
		return fmt.Errorf("%s belongs to user %d, expected user %d or root: run the command as the user of "+
			"the processes, or choose another directory", path, owner, user)
	}
	return nil
}
