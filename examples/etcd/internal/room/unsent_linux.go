package room

import (
	"net"
	"syscall"
)

// limitUnsent keeps the kernel from queueing megabytes for a client that does not read. A container pays for
// that memory too. The bytes in flight are not limited, so a distant client loses no speed.
func limitUnsent(c net.Conn) {
	const tcpNotSentLowat, bytes = 25, 32 << 10
	if tcp, ok := c.(*net.TCPConn); ok {
		if raw, err := tcp.SyscallConn(); err == nil { // The connection works without the option.
			_ = raw.Control(func(fd uintptr) {
				_ = syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, tcpNotSentLowat, bytes)
			})
		}
	}
}
