//go:build unix

package judge

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
	"syscall"
	"time"
)

// Request is the standard input of Main.
type Request struct {
	Options
	Memory uint64 // The limit, in bytes.
}

// Reply is a line of the standard output of Main. The last one has the result.
type Reply struct {
	Step   string  `json:",omitempty"`
	Found  string  `json:",omitempty"` // The property of Options.Found.
	Result *Result `json:",omitempty"`
}

// Main is the program that paxon lab builds around a part. If it fails, Stopped has the verdict.
func Main(newExam func() *Exam) {
	var q Request
	if err := json.NewDecoder(os.Stdin).Decode(&q); err != nil {
		panic(err)
	}
	var exam atomic.Pointer[Exam]
	exam.Store(&Exam{}) // Making the exam may run the learner's code already.
	Guard(q.Memory, func() uint64 { return exam.Load().beats() })
	exam.Store(newExam())
	exam.Load().memory = q.Memory
	out := json.NewEncoder(os.Stdout)
	q.Progress = func(step string) { _ = out.Encode(Reply{Step: step}) } // The result has the same error.
	q.Found = func(property string) { _ = out.Encode(Reply{Found: property}) }
	result := exam.Load().Judge(q.Options)
	if err := out.Encode(Reply{Result: &result}); err != nil {
		panic(err)
	}
}

// mostStill is the processor time after which one run counts as endless. A run takes some milliseconds.
const mostStill = 3 * time.Second

// Guard ends the program if it exceeds a number of bytes, if its parent ends, or if the pulse stands still.
// The pulse may be nil.
func Guard(memory uint64, pulse func() uint64) {
	debug.SetMaxStack(16 << 20)
	debug.SetGCPercent(400)
	debug.SetMemoryLimit(int64(memory / 2)) // Garbage must not count.
	parent, heap := os.Getppid(), []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	go func() {
		last, since := uint64(0), processorTime()
		for range time.Tick(20 * time.Millisecond) {
			switch metrics.Read(heap); {
			case heap[0].Value.Uint64() > memory:
				stop(fmt.Sprintf("%s: the limit is %d MiB", tooLarge, memory>>20))
			case os.Getppid() != parent:
				stop("the parent has ended")
			case pulse == nil:
			case pulse() != last:
				last, since = pulse(), processorTime()
			case processorTime()-since > mostStill:
				stop(fmt.Sprintf("%s: one run has taken %v of processor time", endless, mostStill))
			}
		}
	}()
}

// processorTime does not grow while other programs have the processors.
func processorTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // It fails only for other arguments.
	return time.Duration(usage.Utime.Nano())
}

func stop(reason string) {
	stacks := make([]byte, 1<<16)
	fmt.Fprintf(os.Stderr, "%s\n%s", reason, stacks[:runtime.Stack(stacks, true)])
	os.Exit(1) //nolint:revive // Go cannot stop the goroutine of the part.
}
