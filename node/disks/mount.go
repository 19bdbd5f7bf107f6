package disks

import (
	"fmt"
	"os"
	"regexp"
)

const noctoWarning = "shared disk is mounted with nocto, so acknowledged messages may be lost: mount it as " +
	`"Shared disks" in docs/operations.md says`

// hasNocto reports whether an open file is on a mount of NFS without close-to-open consistency. Only Linux
// tells that, in the directory proc.
func hasNocto(proc string, fd uintptr) bool {
	info, _ := os.ReadFile(fmt.Sprintf("%s/fdinfo/%d", proc, fd))
	mounts, _ := os.ReadFile(proc + "/mountinfo")
	id := regexp.MustCompile(`mnt_id:\s*(\d+)`).FindSubmatch(info)
	return len(id) > 1 && regexp.MustCompile(`(?m)^`+string(id[1])+` .* - nfs4? .*,nocto(,|$)`).Match(mounts)
}
