//go:build unix

package durable

import (
	"errors"
	"fmt"
	"syscall"
)

const locks = true

// Lock locks an open file until it is closed. It does not wait: the error is ErrLocked if the file is
// locked already. It takes the two kinds of lock that belong to the open file. The third kind, by F_SETLK,
// belongs to the process, which loses it by closing the file anywhere.
func Lock(fd uintptr) error {
	err := syscall.Flock(int(fd), syscall.LOCK_EX|syscall.LOCK_NB)
	if err == nil {
		err = lockRecord(fd)
	}
	if errors.Is(err, syscall.EAGAIN) || errors.Is(err, syscall.EACCES) {
		err = fmt.Errorf("%w: %w", ErrLocked, err)
	}
	return err
}
