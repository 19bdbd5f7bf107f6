//go:build !unix

package memory

import (
	"errors"
	"fmt"
	"os"
	"runtime"
)

func mapFile(*os.File, int) ([]byte, error) { return nil, Supported() }

func unmap([]byte) error { return nil }

// Supported returns nil if this system can map files.
func Supported() error {
	return fmt.Errorf("segments need mmap, which %s lacks: use Linux or macOS, or shared disks: %w",
		runtime.GOOS, errors.ErrUnsupported)
}
