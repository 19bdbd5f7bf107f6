package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/internal/text"
)

// LogLevel has the flags of paxon log-level.
type LogLevel struct {
	Connection
	Timeout time.Duration
}

// Run prints the log level of each process. If args has a level, it sets that first.
func (o LogLevel) Run(ctx context.Context, args []string, w io.Writer) error {
	ask := (*client.Client).LogLevel
	if len(args) > 0 {
		if _, err := logrus.ParseLevel(args[0]); err != nil {
			return cli.Usagef("level %q: expected trace, debug, info, warning or error", args[0])
		}
		ask = func(c *client.Client, ctx context.Context) (string, error) {
			return c.SetLogLevel(ctx, args[0])
		}
	}
	if err := cli.CheckPositive("timeout", o.Timeout); err != nil {
		return err
	}
	processes, err := o.Clients()
	if err != nil {
		return err
	}
	return printEach(w, askAll(ctx, processes, o.Timeout, ask))
}

// printEach prints a line for each answer, and returns the errors of all others.
func printEach(w io.Writer, answers []answer[string]) (failed error) {
	for _, a := range answers {
		if a.err == nil {
			_, a.err = fmt.Fprintf(w, "%s %s\n", a.url, text.Printable(a.value))
		}
		failed = errors.Join(failed, a.err)
	}
	return failed
}
