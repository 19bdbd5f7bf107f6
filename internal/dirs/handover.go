package dirs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
)

// HandOver gives the files that root has restored in a directory to the owner of that directory. It does
// nothing for any other user, or on a system without ids of users.
func HandOver(dir string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	if err := chownAll(dir); err != nil {
		return fmt.Errorf("%s is restored, but its files belong to root: give them to the user of the "+
			"process by chown -R: %w", dir, err)
	}
	return nil
}

func chownAll(dir string) error {
	info, err := os.Stat(dir)
	if err != nil {
		return err
	}
	user, known := Owner(info)
	if !known || user == 0 {
		return nil
	}
	root, err := os.OpenRoot(dir) // The owner could lead a path elsewhere by a link.
	if err != nil {
		return err
	}
	err = fs.WalkDir(root.FS(), ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return root.Lchown(path, user, group(info))
	})
	return errors.Join(err, root.Close())
}
