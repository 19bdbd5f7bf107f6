package cluster

import "golang.org/x/sys/unix"

// heedPermissions makes the permissions of files bind the children of this thread, even under root. The call
// fails for other users, who do not need it.
func heedPermissions() { _ = unix.Prctl(unix.PR_CAPBSET_DROP, unix.CAP_DAC_OVERRIDE, 0, 0, 0) }
