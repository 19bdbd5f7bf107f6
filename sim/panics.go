package sim

import (
	"fmt"
	"runtime"
	"strings"
)

// NoPanic is the property that no message, order or crash makes a part panic. Its violation ends any run.
const NoPanic = "Hygiene: no panic"

// Guard calls code of the parts. If that panics, Guard returns a violation of NoPanic with its Stack, and the
// value of the panic.
func Guard(run func()) (v *Violation, value any) {
	defer func() {
		if value = recover(); value != nil {
			v = &Violation{Property: NoPanic, Detail: fmt.Sprint(value), Stack: panicStack()}
		}
	}()
	run()
	return nil, nil
}

// mostFrames bounds the calls in a Violation.Stack.
const mostFrames = 64

// panicStack lists the calls from a panic back to its event. It has no addresses and no callers of the world,
// so a run and its replay have the same stack.
func panicStack() string {
	var counters [mostFrames]uintptr
	const own = 3 // Callers, panicStack, and the deferred function.
	frames := runtime.CallersFrames(counters[:runtime.Callers(own, counters[:])])
	var stack strings.Builder
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		event := f.Function == "paxon/sim.Guard" || strings.HasPrefix(f.Function, "paxon/sim.(*World).")
		if event && stack.Len() > 0 {
			break
		}
		if !strings.HasPrefix(f.Function, "runtime.") {
			fmt.Fprintf(&stack, "%s\n\t%s:%d\n", f.Function, f.File, f.Line)
		}
	}
	return stack.String()
}

// guard runs a part of a run. A panic ends the run, because the world may be in the middle of an event.
func (m *Monitor) guard(run func()) {
	if v, _ := Guard(run); v != nil && m.last == nil {
		m.violate(*v)
	}
}
