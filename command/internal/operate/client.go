package operate

import (
	"time"

	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
	"paxon/command/internal/shell"
)

func newSendCommand() *cobra.Command {
	var o clientcmd.Send
	c := &cobra.Command{
		Use:   "send [TEXT | -]",
		Short: "Broadcast a message, or each line of standard input",
		Long: `Broadcast TEXT through a process of the cluster, and print its position in the
sequence, INSTANCE/OFFSET. Without TEXT, or with "-", do so with each line of
standard input. Lines that are at hand together share a request.

If the process does not answer in time, the command hands the same message to
the next --to. The message is delivered once, however often it is sent: --client
and --sequence name it. After a failure the command prints them, to send the
same message again, or with "-" the lines from that one on. The command fails at a
line whose sequence was used for another message, and sends no line behind it.

The cluster forgets a client that is quiet for long. The command then takes a
new one. It fails instead if a message may be delivered already, or if --client
has named the client.

In a Byzantine cluster any process may lie. With --signing-key the command signs
each message, and hands it to all processes of --to. It prints only a position
that more of them answer than may lie. Without a key it trusts one process.

Exit status: 3 if a line has got "sequence used before", and all others are
delivered. The process could not compare that line with the earlier message, as
after a truncation. Another run changes nothing, so end a retry loop on 0 and 3.`,
		Example: `  paxon send hello
  seq 10 | paxon send -

  # Try one process after the other.
  paxon send --to http://10.0.0.1:7201 --to http://10.0.0.2:7201 hello

  # Send a message again that may be delivered already.
  paxon send --client p1.2.3.17 --sequence 4 'once more'

  # Trust no single process of a Byzantine cluster.
  paxon send --to "$ALL_FOUR" --signing-key certs/client.sign.key \
    --public-keys certs/public.keys hello`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 {
				return cli.Usagef("%d arguments: expected one text: put it in quotes", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) == 0 || args[0] == "-" {
				return o.Lines(c.Context(), c.InOrStdin(), c.OutOrStdout(), shell.Notes(c))
			}
			return o.Text(c.Context(), args[0], c.OutOrStdout(), shell.Notes(c))
		},
	}
	f := c.Flags()
	o.AddFlags(f, clientcmd.Fallback)
	o.AddCluster(f)
	o.AddSigning(f)
	o.AddLiars(f, "less than a third, with --signing-key")
	f.StringVar(&o.Client, "client", "",
		"`CLIENT` that the messages belong to, with --sequence (default a new one)")
	f.Uint64Var(&o.Sequence, "sequence", 0, "sequence number of the first message, with --client")
	f.IntVar(&o.Attempts, "attempts", 10, "how often to try each process")
	f.DurationVar(&o.Timeout, "timeout", 5*time.Second,
		"how long to wait for a process, each time, after the lookup of its name")
	return c
}

func newTailCommand() *cobra.Command {
	var o clientcmd.Tail
	c := &cobra.Command{
		Use:   "tail",
		Short: "Print the messages that a process delivers, in order",
		Long: `Print the messages that a process has delivered, from a position on, and then
new ones as they are delivered. If the process stops, hangs or is cut off, the
command continues with another --to, or waits until a process is back. When the
command ends before that, it prints the position to continue from. It stops at a
cluster of another name, such as a restored one, whose positions may belong to
other messages. A restored cluster refuses a --from that the restore has lost,
and the error says where to continue.

With --no-follow it ends once it has printed every message that was acknowledged
before it began. That needs a quorum. Without one, it prints what the processes
have, waits for a quorum in vain, and exits with 1.

The format text prints one payload a line. A payload that has a newline looks
like two. The format json tells them apart: it prints one object a line, with
the position, the client, the sequence number and the payload in base64. On a
terminal, control characters are replaced. A pipe gets the bytes as they are.

With --liars the command reads from all processes of --to at once. It prints a
message once more of them have sent it than may lie.`,
		Example: `  paxon tail

  # What is delivered now, from a position on.
  paxon tail --to http://10.0.0.1:7201 --from 17/0 --no-follow

  # Turn to another process if the first one stops.
  paxon tail --to http://10.0.0.1:7201 --to http://10.0.0.2:7201

  # Trust no single process of a Byzantine cluster.
  paxon tail --to "$ALL_FOUR" --liars 1

  paxon tail --format json | jq -r '.payload | @base64d'`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			return o.Run(c.Context(), c.OutOrStdout(), shell.Notes(c))
		},
	}
	f := c.Flags()
	o.AddFlags(f, clientcmd.Fallback)
	o.AddCluster(f)
	o.AddLiars(f, "trust one")
	f.StringVar(&o.From, "from", "1/0", "position of the first message, as `INSTANCE/OFFSET`")
	f.BoolVar(&o.NoFollow, "no-follow", false, "end after the messages that are acknowledged by now")
	f.StringVar(&o.Format, "format", "text", "`FORMAT` of the output: text or json")
	return c
}
