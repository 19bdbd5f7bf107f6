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
	if err := checkOwner(os.Stat, dir, user); err != nil {
		return err
	}
	return CheckPlanted(dir, user)
}

// CheckPlanted is the part of CheckOwner for links and folders that anybody could have made. It checks the
// path as it is given, and where its links lead.
func CheckPlanted(dir string, user int) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if err := checkPath(dir, user); err != nil {
		return err
	}
	if dir, err = filepath.EvalSymlinks(nearest(dir)); err != nil {
		return err
	}
	return checkPath(dir, user)
}

// Keeper returns the user that a directory was given to: its owner, or while it is missing that of the folder
// above. It returns root if anybody could have planted the directory.
func Keeper(dir string) int {
	info, err := os.Stat(nearest(dir))
	if dir == "" || err != nil || CheckPlanted(dir, 0) != nil {
		return 0
	}
	owner, _ := Owner(info)
	return owner
}

// nearest returns the longest beginning of a path that exists.
func nearest(path string) string {
	for ; path != filepath.Dir(path); path = filepath.Dir(path) {
		if _, err := os.Stat(path); err == nil {
			break
		}
	}
	return path
}

func checkPath(dir string, user int) error {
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
			"the processes (sudo -u USER), or choose another directory", path, owner, user)
	}
	return nil
}
