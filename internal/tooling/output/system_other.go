//go:build !unix

package output

import (
	"errors"
	"os"
)

func duplicate(int, string) (*os.File, error) { return nil, errors.ErrUnsupported }

func chownLike(*os.File, os.FileInfo) error { return nil }

func syncDir(string) error { return nil }

// TakeTurn does not wait: this system has no locks on directories.
func TakeTurn(string) (end func()) { return func() {} }
