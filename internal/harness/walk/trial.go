package walk

import (
	"fmt"
	"slices"
	"testing"
)

// trial is the testing.TB of one cluster. Its failures do not fail the test, which has to shorten them first.
// Fatalf panics with a *Failure, which play recovers.
type trial struct {
	testing.TB
	failed   bool
	log      string
	cleanups []func()
}

func (t *trial) Fatalf(format string, args ...any) { fail(Runs, format, args...) }

// Errorf only logs. The cluster calls it for a process that has ended, which the operator has seen before.
func (t *trial) Errorf(format string, args ...any) { t.Log(fmt.Sprintf(format, args...)) }

func (t *trial) Failed() bool     { return t.failed }
func (t *trial) Log(args ...any)  { t.log += fmt.Sprintln(args...) }
func (t *trial) Cleanup(f func()) { t.cleanups = append(t.cleanups, f) }

// end follows a walk, whose panic was recovered. It returns the failure, or nil.
func (t *trial) end(recovered any, describe func() string, stop func()) *Failure {
	f, failed := recovered.(*Failure)
	if recovered != nil && !failed {
		panic(recovered)
	}
	t.failed = failed
	if !failed {
		stop()
		return nil
	}
	f.Details = describe()
	stop()
	f.Details += t.log
	return f
}

// close ends the cluster.
func (t *trial) close() {
	for _, cleanup := range slices.Backward(t.cleanups) {
		cleanup()
	}
	t.cleanups = nil
}
