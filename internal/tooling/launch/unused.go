package launch

import (
	"fmt"
	"os"
)

// CheckUnused refuses a directory in which Config.Write would replace a file for one of so many processes.
// Call it before the first run in a directory, when any such file is somebody else's.
func CheckUnused(dir string, processes int) error {
	for id := 1; id <= processes; id++ {
		path := Path(dir, id, ".yaml")
		if _, err := os.Lstat(path); err == nil {
			return fmt.Errorf("%s is not from an earlier run of this command, and would be replaced: "+
				"expected a new directory, or one of an earlier run", path)
		}
	}
	return nil
}
