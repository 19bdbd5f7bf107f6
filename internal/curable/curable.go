package curable

import (
	"cmp"
	"crypto/x509"
	"errors"
	"io/fs"
)

type markedError struct{ error }

func (e markedError) Unwrap() error { return e.error }

// Mark returns an error with the same text, for which Is holds. Nil stays nil.
func Mark(err error) error {
	if err == nil {
		return nil
	}
	return markedError{err}
}

// Is reports whether a later start may succeed. That holds for a certificate outside its time, for a file
// that does not exist, and for the results of Mark.
func Is(err error) bool {
	_, marked := errors.AsType[markedError](err)
	invalid, is := errors.AsType[x509.CertificateInvalidError](err)
	return marked || is && invalid.Reason == x509.Expired || errors.Is(err, fs.ErrNotExist)
}

// Gravest returns the first error that no restart cures, or else the first error, or nil.
func Gravest(errs ...error) error {
	for _, err := range errs {
		if err != nil && !Is(err) {
			return err
		}
	}
	return cmp.Or(errs...)
}
