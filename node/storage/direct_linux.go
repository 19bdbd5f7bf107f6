package storage

import (
	"bytes"
	"errors"
	"os"
	"reflect"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sys/unix"
)

// enableDirect lets the writes to f bypass the page cache. It accepts only ext4 and XFS. These keep the room
// that they have reserved, and show a direct write to readers that use the page cache.
//
// Without huge pages the writes stay in the page cache. A direct write from small pages reaches the disk in
// pieces of 4 KiB, and some virtual disks then take twice as long.
func enableDirect(f vfs.File) error {
	fd := f.Fd()
	if fd == vfs.InvalidFd {
		return errors.ErrUnsupported
	}
	var system unix.Statfs_t
	if err := unix.Fstatfs(int(fd), &system); err != nil {
		return err
	}
	if system.Type != unix.EXT4_SUPER_MAGIC && system.Type != unix.XFS_SUPER_MAGIC {
		return errors.ErrUnsupported
	}
	if !hasHugePages() {
		return nil
	}
	flags, err := unix.FcntlInt(fd, unix.F_GETFL, 0)
	if err == nil {
		_, err = unix.FcntlInt(fd, unix.F_SETFL, flags|unix.O_DIRECT)
	}
	return err
}

// hasHugePages reports whether Linux gives transparent huge pages to a program that asks for them.
func hasHugePages() bool {
	modes, err := os.ReadFile("/sys/kernel/mm/transparent_hugepage/enabled")
	return err == nil && !bytes.Contains(modes, []byte("[never]"))
}

// hugePage returns aligned memory of hugePageBytes, and the function that frees it.
func hugePage() (page []byte, free func() error, err error) {
	const access = unix.PROT_READ | unix.PROT_WRITE
	all, err := unix.Mmap(-1, 0, 2*hugePageBytes, access, unix.MAP_PRIVATE|unix.MAP_ANON)
	if err != nil {
		return nil, nil, err
	}
	skip := -reflect.ValueOf(all).Pointer() % hugePageBytes // Linux aligns a mapping only from 6.7 on.
	page = all[skip:][:hugePageBytes]
	// A fork during a direct write from private memory can corrupt it: see open(2).
	if err := unix.Madvise(all, unix.MADV_DONTFORK); err != nil {
		return nil, nil, errors.Join(err, unix.Munmap(all))
	}
	_ = unix.Madvise(page, unix.MADV_HUGEPAGE) // Small pages are only slower.
	clear(page)                                // The first touch may wait for memory, which no force should.
	return page, func() error { return unix.Munmap(all) }, nil
}
