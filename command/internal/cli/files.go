package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"

	"paxon/internal/tooling/output"
	"paxon/sim"
)

// WriteFile is output.Write for a file that is no secret.
func WriteFile(name string, write func(out io.Writer) error) error {
	return output.Write(name, output.Public, write)
}

// WriteTrace does a run and writes its trace to a file, which appears when it is complete. Without a name
// there is no trace.
func WriteTrace(name string, run func(t *sim.Trace)) error {
	if name == "" {
		run(nil)
		return nil
	}
	err := WriteFile(name, func(w io.Writer) error {
		out := bufio.NewWriter(w)
		trace := sim.NewTrace(out)
		run(trace)
		return errors.Join(trace.Err(), out.Flush())
	})
	if err != nil {
		return fmt.Errorf("write the trace: %w", err)
	}
	return nil
}

// CheckDirectory refuses what a flag names unless it is a directory, or nothing.
func CheckDirectory(flag, path string) error {
	if path == "" {
		return nil
	}
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return Usagef("--%s %s: expected an existing directory", flag, path)
	}
	return nil
}
