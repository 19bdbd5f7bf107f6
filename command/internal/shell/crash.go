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
	var core syscall.Rlimit
	if os.Getenv("GOTRACEBACK") != "crash" && syscall.Getrlimit(syscall.RLIMIT_CORE, &core) == nil {
		core.Cur = 0
		_ = syscall.Setrlimit(syscall.RLIMIT_CORE, &core) // Any process may lower its limit.
	}
}
