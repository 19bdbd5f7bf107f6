package disks

import (
	"errors"
	"fmt"
	"os"
	"regexp"

	"paxon/node/durable"
)

// checkMount returns a warning if the mount of the disk is unsafe, and otherwise "".
func (a *attached) checkMount() string {
	const risk = ", so acknowledged messages may be lost: mount it as " +
		`"Shared disks" in docs/operations.md says`
	switch {
	case hasNocto("/proc/self", a.lock.Fd()):
		return "shared disk is mounted with nocto" + risk
	case a.flag != 0 && a.sharesCache():
		return "another process uses this shared disk through the same NFS cache" + risk
	}
	return ""
}

// sharesCache reports whether an earlier caller still uses the disk through the same cache. It locks the root
// until close. Linux keeps the lock of a directory in that cache, and does not tell the NFS server.
func (a *attached) sharesCache() bool {
	var err error
	a.cache, err = a.root.Open(".")
	return err == nil && errors.Is(durable.Lock(a.cache.Fd()), durable.ErrLocked)
}

// hasNocto reports whether an open file is on a mount of NFS without close-to-open consistency. Only Linux
// tells that, in the directory proc.
func hasNocto(proc string, fd uintptr) bool {
	info, _ := os.ReadFile(fmt.Sprintf("%s/fdinfo/%d", proc, fd))
	mounts, _ := os.ReadFile(proc + "/mountinfo")
	id := regexp.MustCompile(`mnt_id:\s*(\d+)`).FindSubmatch(info)
	return len(id) > 1 && regexp.MustCompile(`(?m)^`+string(id[1])+` .* - nfs4? .*,nocto(,|$)`).Match(mounts)
}
