package links

import (
	"context"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// alarm waits more precisely than a timer of Go, which may be a millisecond late. It is a timer of the
// kernel that Go waits for as for a connection, so that no thread is blocked.
type alarm struct {
	fd     int
	file   *os.File
	unwind func() bool
}

// newAlarm returns an alarm that no longer waits when ctx has ended.
func newAlarm(ctx context.Context) (*alarm, error) {
	fd, err := unix.TimerfdCreate(unix.CLOCK_MONOTONIC, unix.TFD_NONBLOCK|unix.TFD_CLOEXEC)
	if err != nil {
		return nil, os.NewSyscallError("timerfd_create", err)
	}
	a := &alarm{fd: fd, file: os.NewFile(uintptr(fd), "timer")}
	a.unwind = context.AfterFunc(ctx, func() {
		_ = a.file.SetReadDeadline(time.Now()) // It fails only if the alarm is closed.
	})
	return a, nil
}

// wait waits for a time, and returns false if that is cut short.
func (a *alarm) wait(until time.Time) bool {
	d := time.Until(until)
	if d <= 0 {
		return true
	}
	spec := unix.ItimerSpec{Value: unix.NsecToTimespec(int64(d))}
	if err := unix.TimerfdSettime(a.fd, 0, &spec, nil); err != nil {
		return false
	}
	var expired [8]byte
	_, err := a.file.Read(expired[:])
	return err == nil
}

func (a *alarm) close() {
	a.unwind()
	_ = a.file.Close() // It is a timer.
}
