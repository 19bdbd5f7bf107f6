package restore

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"

	"paxon/machine"
	"paxon/machine/image"
	"paxon/register"
)

// Flag defines the option. It refuses an empty name, with which the program would start without the backup.
func Flag(flags *flag.FlagSet, file *string) {
	const usage = "prepare a new cluster on the backup in `FILE`, and exit"
	flags.Func("restore", usage, func(name string) error {
		if name == "" {
			return errors.New(`expected a file of "paxon backup"`)
		}
		*file = name
		return nil
	})
}

// Report tells the operator what From has done, and what comes next.
func Report(dir, cluster string) string {
	return fmt.Sprintf("restored %s: start the program without -restore, and with the same cluster name %s",
		dir, cluster)
}

// From prepares the empty directory of a process for a cluster that continues the backup in a file. The
// cluster should have the name that "paxon backup --verify" prints.
//
// The machine must be empty, and is of no use afterwards. A failure leaves the directory empty.
func From(ctx context.Context, file string, c machine.Config, m machine.Machine) error {
	f, err := os.Open(file)
	if err != nil {
		return fmt.Errorf("-restore: %w", err)
	}
	defer f.Close() //nolint:errcheck // It is only read.
	steps := []func(io.Reader) error{
		func(r io.Reader) error { return checkMachine(r, m) },
		func(r io.Reader) error { return machine.Begin(c, r) },
	}
	for _, step := range steps {
		if _, err := f.Seek(0, io.SeekStart); err != nil {
			return fmt.Errorf("-restore: %w: expected a regular file", err)
		}
		if err := step(interruptible{ctx, f}); err != nil {
			return fmt.Errorf("-restore %s: %w", file, err)
		}
	}
	return nil
}

// checkMachine lets the machine read the state, because a backup does not name its program. A Durable machine
// would keep that state. So it must only be empty here, and reads the state at its first start.
func checkMachine(r io.Reader, m machine.Machine) error {
	if d, durable := m.(machine.Durable); durable {
		return checkEmpty(d)
	}
	_, err := image.Read(r, func(_ string, _ register.Instance, _ []byte, state io.Reader) error {
		return m.Restore(state)
	})
	if err != nil {
		return fmt.Errorf("reading its state: %w: expected a backup of this program", err)
	}
	return nil
}

func checkEmpty(d machine.Durable) error {
	mark, err := d.Open()
	if err != nil {
		return err
	}
	if len(mark) > 0 {
		return errors.New("the database of this process has a state: expected an empty one: if the whole " +
			"cluster begins anew, move the database and the directory away; otherwise start without -restore")
	}
	return nil
}

// interruptible is a reader that fails once its context has ended.
type interruptible struct {
	ctx context.Context
	r   io.Reader
}

func (i interruptible) Read(p []byte) (int, error) {
	if err := i.ctx.Err(); err != nil {
		return 0, err
	}
	return i.r.Read(p)
}
