//go:build unix

package memory

import (
	"os"

	"golang.org/x/sys/unix"
)

func mapFile(f *os.File, size int) ([]byte, error) {
	return unix.Mmap(int(f.Fd()), 0, size, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
}

func unmap(mapped []byte) error { return unix.Munmap(mapped) }

// Supported returns nil if this system can map files.
func Supported() error { return nil }
