//go:build !unix

package logqueue

func catchBrokenPipes() (stop func()) { return func() {} }
