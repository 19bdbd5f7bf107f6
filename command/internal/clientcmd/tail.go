package clientcmd

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"iter"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/internal/wait"
	"paxon/tob"
)

// Tail has the flags of paxon tail.
type Tail struct {
	Connection
	From     string // A position.
	NoFollow bool
	Format   string // "text" or "json".
}

// Run prints what is delivered from a position on.
func (o Tail) Run(ctx context.Context, w io.Writer, note Note) error {
	from, err := tob.ParsePosition(o.From)
	if err != nil {
		return cli.Usagef("--from: %w", err)
	}
	if o.Format != "text" && o.Format != "json" {
		return cli.Usagef("--format %q: expected text or json", o.Format)
	}
	processes, err := o.sources()
	if err != nil {
		return err
	}
	failed := 0 // Number of processes in a row without a new message.
	for at := 0; ; at = (at + 1) % len(processes) {
		next, err := o.print(ctx, processes[at], from, w)
		if err == nil {
			return nil
		}
		if next != from {
			from, failed = next, 0
		}
		failed++
		if ctx.Err() != nil || !client.Retryable(err) || o.NoFollow && failed >= len(processes) {
			return &cli.ResumableError{Err: Advise(err), How: "to continue: --from " + from.String()}
		}
		if failed == 1 {
			note("%v: continuing from %v as soon as a process answers", err, from)
		}
		if failed >= len(processes) {
			if err := wait.For(ctx, retryPause); err != nil {
				return &cli.ResumableError{Err: err, How: "to continue: --from " + from.String()}
			}
		}
	}
}

// source is a process, or a quorum of them.
type source interface {
	Deliveries(ctx context.Context, from tob.Position, follow bool) iter.Seq2[client.Delivery, error]
}

// sources returns the processes, or with --liars their quorum.
func (o Tail) sources() (all []source, err error) {
	processes, err := o.Clients()
	if err != nil {
		return nil, err
	}
	if o.value("liars") != "" {
		q, _, err := o.quorum(processes, 0)
		return []source{q}, err
	}
	for _, c := range processes {
		all = append(all, c)
	}
	return all, nil
}

// print prints deliveries from a position on, and returns the one after the last.
func (o Tail) print(
	ctx context.Context, c source, from tob.Position, w io.Writer,
) (tob.Position, error) {
	out := bufio.NewWriter(w)
	for d, err := range c.Deliveries(ctx, from, !o.NoFollow) {
		if err != nil {
			return from, err
		}
		if err := o.write(out, d); err != nil {
			return from, err
		}
		// A reader in a pipe sees each message when it comes.
		if err := out.Flush(); err != nil {
			return from, err
		}
		from = d.Next()
	}
	return from, nil
}

// delivery is a line of the format json.
type delivery struct {
	Instance uint64 `json:"instance"`
	Offset   uint32 `json:"offset"`
	Client   string `json:"client"`
	Sequence uint64 `json:"sequence"`
	Payload  []byte `json:"payload"`
}

func (o Tail) write(w io.Writer, d client.Delivery) error {
	if o.Format == "json" {
		return json.NewEncoder(w).Encode(delivery{
			uint64(d.Position.Instance), d.Position.Offset, d.Client.String(), d.Sequence, d.Payload,
		})
	}
	_, err := fmt.Fprintf(w, "%s\n", d.Payload)
	return err
}
