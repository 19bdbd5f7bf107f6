//go:build !linux

package room

import "net"

func limitUnsent(net.Conn) {}
