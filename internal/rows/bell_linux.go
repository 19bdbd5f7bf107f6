package rows

import (
	"math"
	"sync/atomic"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Operations of futex(2), on memory that processes share.
const (
	futexWait = 0
	futexWake = 1
)

// await sleeps while a bell is armed. All errors mean that the caller looks again.
func await(bell *atomic.Uint64, most time.Duration) {
	timeout := unix.NsecToTimespec(int64(most))
	_, _, _ = unix.Syscall6(unix.SYS_FUTEX, uintptr(unsafe.Pointer(bell)), futexWait, armed&math.MaxUint32,
		uintptr(unsafe.Pointer(&timeout)), 0, 0)
}

func wake(bell *atomic.Uint64) {
	_, _, _ = unix.RawSyscall(unix.SYS_FUTEX, uintptr(unsafe.Pointer(bell)), futexWake, math.MaxInt32)
}

// Yield offers the core to another thread of the machine.
func Yield() { _, _, _ = unix.RawSyscall(unix.SYS_SCHED_YIELD, 0, 0, 0) }
