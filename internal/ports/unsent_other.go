//go:build !linux

package ports

import "net"

// LimitUnsent has an effect only on Linux.
func LimitUnsent(net.Conn, int) {}
