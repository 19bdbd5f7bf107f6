//go:build !js

package shell

import (
	"os"
	"runtime/debug"
	"syscall"
)

// abortOnCrash makes a panic or a fatal error end the program by SIGABRT. Go's own way is the exit status 2,
// which is StatusUsage: a supervisor would not restart the process.
//
// A core dump has keys and values, so there is none unless GOTRACEBACK=crash asks for it.
func abortOnCrash() {
	debug.SetTraceback("crash")
	if os.Getenv("GOTRACEBACK") != "crash" {
		forbidCoreDump()
	}
}

// forbidCoreDump leaves the process dumpable, because profilers and the readers of /proc/PID need that.
func forbidCoreDump() {
	// No dump fits into one byte. Linux ignores any other limit if core_pattern is a pipe.
	var core syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_CORE, &core) == nil {
		core.Cur = min(1, core.Max)
		_ = syscall.Setrlimit(syscall.RLIMIT_CORE, &core) // Any value up to the hard limit is allowed.
	}
	// A collector is called all the same under a hard limit of 0, or on a socket. It then gets no memory.
	if filter, err := os.OpenFile("/proc/self/coredump_filter", os.O_WRONLY, 0); err == nil {
		_, _ = filter.WriteString("0") // The limit is all that other systems have, too.
		_ = filter.Close()
	}
}
