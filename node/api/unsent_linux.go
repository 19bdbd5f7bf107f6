package api

import (
	"net"

	"golang.org/x/sys/unix"
)

// limitUnsent keeps the kernel from holding megabytes for a client that does not read. They would count
// against the memory of a container. Bytes in flight have no limit, so distant readers stay fast.
func limitUnsent(conn net.Conn) {
	tcp, ok := conn.(*net.TCPConn)
	if !ok {
		return
	}
	if raw, err := tcp.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { // The connection works without the option, too.
			_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, wideBytes)
		})
	}
}
