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
	"paxon/node/backup"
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
// cluster must have the name that "paxon backup --verify" prints.
//
// The machine must be empty, and is of no use afterwards. A failure leaves the directory as it was.
func From(ctx context.Context, file string, c machine.Config, m machine.Machine) error {
	f, err := os.Open(file)
	if err != nil {
		return fmt.Errorf("-restore: %w", err)
	}
	defer f.Close() //nolint:errcheck // It is only read.
	steps := []func(io.Reader) error{
		func(r io.Reader) error { return checkKind(ctx, r) },
		func(r io.Reader) error { return checkName(ctx, r, c.Node.Cluster) },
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

// checkKind accepts only the backup of a state machine.
func checkKind(ctx context.Context, r io.Reader) error {
	header, _, err := backup.Peek(ctx, r)
	if errors.Is(err, backup.ErrImage) {
		return nil
	}
	if err != nil {
		return err
	}
	return fmt.Errorf("it is the backup of a %s cluster: expected one of this program", header.Kind)
}

// checkName verifies the whole file, and compares the name that it gives to a new cluster.
func checkName(ctx context.Context, r io.Reader, cluster string) error {
	summary, err := backup.VerifyImage(ctx, r)
	if err != nil {
		return err
	}
	expected := summary.Name(summary.Cluster)
	if summary.Name(cluster) != expected {
		return fmt.Errorf("it is a backup of the cluster %q, and this process belongs to %q: "+
			"expected a backup of the same cluster", summary.Cluster, cluster)
	}
	if cluster != expected {
		return fmt.Errorf("the cluster is named %q: expected the new name %s at each founder",
			cluster, expected)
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
