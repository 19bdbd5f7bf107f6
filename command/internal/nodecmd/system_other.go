//go:build !unix

package nodecmd

import "os/exec"

// killWithChildren does nothing without process groups: only the command itself is killed.
func killWithChildren(*exec.Cmd) {}

// mayWrite returns nil, because only a write could tell.
func mayWrite(string) error { return nil }
