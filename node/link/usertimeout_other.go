//go:build !linux

package link

import (
	"net"
	"time"
)

// boundSilence does nothing: the system has no such option, so its own time-outs apply.
func boundSilence(*net.TCPConn, time.Duration) error { return nil }

// unanswered returns 0: the system does not tell when the last segment has come.
func unanswered(*net.TCPConn) time.Duration { return 0 }
