package dirs

import "slices"

// Reserved tells whether a name is one that a file system, or macOS, puts into a directory by itself. A
// directory with only such names is empty, as a new disk is. They must not be removed.
func Reserved(name string) bool {
	switch name {
	case "lost+found", ".snapshot", ".zfs", ".DS_Store", ".fseventsd", ".Spotlight-V100", ".Trashes",
		".TemporaryItems", ".DocumentRevisions-V100":
		return true
	}
	return false
}

// Contents returns the names in a directory that are not Reserved, in ascending order.
func Contents(names []string) []string {
	return slices.DeleteFunc(slices.Sorted(slices.Values(names)), Reserved)
}
