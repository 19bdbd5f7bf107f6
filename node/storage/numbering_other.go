//go:build !linux && !darwin

package storage

func numberingOf(uintptr) numbering { return unreliable }
