package main

import "syscall"

// tethered makes a child end with this program, also after a panic or a kill.
func tethered() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
