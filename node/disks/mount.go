package disks

import (
	"fmt"
	"os"
	"slices"
	"strings"
)

// safeOptions are the manual's options for a mount of NFS.
const safeOptions = "vers=4.2,hard,lookupcache=none"

// checkMount returns an error if a disk is on a mount of NFS that loses messages.
func checkMount(disk *os.Root) error {
	if !isNFS(disk.Name()) {
		return nil
	}
	dir, err := disk.Open(".")
	if err != nil {
		return err
	}
	defer dir.Close() //nolint:errcheck // Nothing was written.
	return checkOptions(disk.Name(), mountOptions("/proc/self", dir.Fd()))
}

// checkOptions refuses the options with which an NFS client may call a block absent after it was written.
func checkOptions(path string, options []string) error {
	var flaw string
	switch {
	case options == nil: // They are unknown.
		return nil
	case slices.Contains(options, "nocto"):
		flaw = "with nocto"
	case !slices.Contains(options, "lookupcache=none"): // Each version may remember a missing name too long.
		flaw = "without lookupcache=none"
	default:
		return nil
	}
	return fmt.Errorf("%s is mounted %s, which loses acknowledged messages: mount it with %s instead",
		path, flaw, safeOptions)
}

// mountOptions returns the options of the file system of an open file. Only Linux tells them, in the
// directory proc. The result is nil if they are unknown.
func mountOptions(proc string, fd uintptr) []string {
	id := lastField(fmt.Sprintf("%s/fdinfo/%d", proc, fd), "mnt_id:")
	options := lastField(proc+"/mountinfo", id)
	if options == "" {
		return nil
	}
	return strings.Split(options, ",")
}

// lastField finds the line of a file that has a given first field, and returns its last field, or else "".
func lastField(file, first string) string {
	text, _ := os.ReadFile(file) // A missing file has no such line.
	for line := range strings.Lines(string(text)) {
		fields := strings.Fields(line)
		if len(fields) > 0 && fields[0] == first {
			return fields[len(fields)-1]
		}
	}
	return ""
}
