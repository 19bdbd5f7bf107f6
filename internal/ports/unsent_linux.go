package ports

import (
	"net"

	"golang.org/x/sys/unix"
)

// LimitUnsent keeps the kernel from holding megabytes for a client that does not read. They would count
// against the memory of a container. Bytes in flight have no limit, so distant readers stay fast. A
// limit of 0 is none.
func LimitUnsent(conn net.Conn, bytes int) {
	tcp, ok := conn.(*net.TCPConn)
	if !ok {
		return
	}
	if raw, err := tcp.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { // The connection works without the option, too.
			_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, bytes)
		})
	}
}
