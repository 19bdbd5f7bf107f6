//go:build !linux

package main

import "syscall"

// tethered does nothing: only Linux ends a child with its parent.
func tethered() *syscall.SysProcAttr { return nil }
