package cluster

import "golang.org/x/sys/unix"

// Fill limits the size of the files of the process, as long as it runs. A write beyond the limit fails, as
// on a full disk.
func (m *Child) Fill(size uint64) error {
	limit := unix.Rlimit{Cur: size, Max: unix.RLIM_INFINITY}
	return unix.Prlimit(m.Pid(), unix.RLIMIT_FSIZE, &limit, nil)
}
