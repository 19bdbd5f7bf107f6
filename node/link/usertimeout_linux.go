package link

import (
	"net"
	"time"

	"golang.org/x/sys/unix"
)

// boundSilence makes the kernel close c when the peer has acknowledged nothing, or had a window of zero, for
// the time d: see TCP_USER_TIMEOUT in tcp(7). Without it, a connection to a machine that vanished would look
// healthy for a quarter of an hour.
func boundSilence(c *net.TCPConn, d time.Duration) error {
	raw, err := c.SyscallConn()
	if err != nil {
		return err
	}
	var failed error
	err = raw.Control(func(fd uintptr) {
		ms := int(d.Milliseconds())
		failed = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, ms)
	})
	if err != nil {
		return err
	}
	return failed
}

// unanswered returns for how long no segment has come on c. It returns 0 unless the kernel has had to repeat
// data or a probe: the probes of a window of zero are seconds apart, although each is answered.
func unanswered(c *net.TCPConn) (silence time.Duration) {
	raw, err := c.SyscallConn()
	if err != nil {
		return 0
	}
	_ = raw.Control(func(fd uintptr) { // It fails only for a connection that is closed.
		i, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO)
		if err == nil && (i.Retransmits > 0 || i.Probes > 1) {
			silence = time.Duration(min(i.Last_ack_recv, i.Last_data_recv)) * time.Millisecond
		}
	})
	return silence
}
