package clientcmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"iter"
	"regexp"
	"slices"
	"strings"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/internal/envelope"
	"paxon/internal/wait"
	"paxon/node/backup"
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
	processes, err := o.pinned(from)
	if err != nil {
		return err
	}
	all, err := o.source(processes, note)
	if err != nil {
		return err
	}
	return o.follow(ctx, all, from, w, note)
}

// follow prints until the end, or until an error that lasts. It advises a skip if the source has truncated
// the position.
func (o Tail) follow(ctx context.Context, all source, from tob.Position, w io.Writer, note Note) error {
	for noted := false; ; noted = true {
		next, err := o.print(ctx, all, from, w)
		if err == nil {
			return nil
		}
		if next != from {
			from, noted = next, false
		}
		switch g := gapOf(err, from); {
		case ctx.Err() != nil:
			return o.resumeAt(from, err)
		case refusedAs(err, client.OtherCluster):
			return fmt.Errorf("stopped before %v: %w: to read the other cluster, begin again, or at a "+
				"position that its backup has", from, err)
		case refusedAs(err, client.Restored):
			return o.chooseCluster(from, err)
		case g != nil:
			return o.skip(from, g)
		case o.NoFollow || !client.Retryable(err):
			return o.resumeAt(from, Advise(err))
		case !noted: // Only a quorum comes here. A group waits by itself.
			note("%v: continuing from %v as soon as a process answers", err, from)
		}
		if err := wait.For(ctx, retryPause); err != nil {
			return o.resumeAt(from, err)
		}
	}
}

func (o Tail) resumeAt(from tob.Position, err error) error {
	how := "to continue: --from " + from.String()
	if !o.inDoubt(from) {
		how += o.clusterFlag()
	}
	return &cli.ResumableError{Err: err, How: how}
}

// inDoubt reports whether a position is still that of --from, and may be of the cluster before a restore. The
// name of the restored cluster would then vouch for it.
func (o Tail) inDoubt(from tob.Position) bool {
	restored, _ := backup.Origin(o.pin.Cluster())
	given, _ := tob.ParsePosition(o.From) // Run has checked it.
	return restored != "" && o.cluster == "" && from == given
}

// chooseCluster asks the user whose position it is. The reason of a source may quote several processes. Then
// the lowest end of the backup counts, so that no liar makes a reader skip.
func (o Tail) chooseCluster(from tob.Position, err error) error {
	end := from
	for _, at := range positionsIn(err, `ends before (\d+/0)`) {
		if at.Less(end) {
			end = at
		}
	}
	cluster := cmp.Or(o.clusterFlag(), " --cluster NAME") // A quorum has not named its cluster yet.
	return fmt.Errorf("%[1]w: if that position is from before the restore, discard what you have read from "+
		"%[2]v on, and continue with \"--from %[2]v%[4]s\"; otherwise with \"--from %[3]v%[4]s\"",
		err, end, from, cluster)
}

// positionsIn returns the positions that the group of a pattern finds in the text of an error.
func positionsIn(err error, pattern string) (all []tob.Position) {
	for _, found := range regexp.MustCompile(pattern).FindAllStringSubmatch(err.Error(), -1) {
		if at, wrong := tob.ParsePosition(found[1]); wrong == nil {
			all = append(all, at)
		}
	}
	return all
}

// gap is the answer of a process that has truncated a position.
type gap struct {
	err   error
	first tob.Position // The first that it has kept, zero if it has not told that.
}

// gapOf returns nil for any other error. Every build names the first position in its reason. The reason of a
// source may quote several processes. Then the lowest position counts, so that no liar makes a reader skip.
func gapOf(err error, from tob.Position) *gap {
	if !refusedAs(err, "truncated") {
		return nil
	}
	g := &gap{err: err}
	for _, first := range positionsIn(err, `expected (\S+) or later`) {
		if from.Less(first) && (g.first.Instance == 0 || first.Less(g.first)) {
			g.first = first
		}
	}
	return g
}

// skip says how to go on behind a gap.
func (o Tail) skip(from tob.Position, g *gap) error {
	if g.first.Instance == 0 {
		return g.err
	}
	if strings.Contains(g.err.Error(), "beyond the backup") { // That skips nothing.
		return o.resumeAt(g.first, g.err)
	}
	return o.resumeAt(g.first, fmt.Errorf("%w; that skips the messages from %v up to there", g.err, from))
}

// source is a group of processes, or a quorum.
type source interface {
	DeliveryBatches(ctx context.Context, from tob.Position, follow bool) iter.Seq2[[]client.Delivery, error]
}

// believing is a quorum as a source. It believes one delivery at a time.
type believing struct{ *client.Quorum }

func (q believing) DeliveryBatches(
	ctx context.Context, from tob.Position, follow bool,
) iter.Seq2[[]client.Delivery, error] {
	return func(yield func([]client.Delivery, error) bool) {
		for d, err := range q.Deliveries(ctx, from, follow) {
			if !yield([]client.Delivery{d}, err) {
				return
			}
		}
	}
}

// source returns the group of the processes, or with --liars their quorum.
func (o Tail) source(processes []*client.Client, note Note) (source, error) {
	if o.value("liars") != "" {
		q, _, err := o.quorum(processes, 0)
		return believing{q}, err
	}
	return client.NewGroup(processes, func(err error) { note("%v", err) })
}

// print prints deliveries from a position on, and returns the one after the last that is printed whole. It
// holds nothing back, so a reader in a pipe sees each message when it comes.
func (o Tail) print(
	ctx context.Context, c source, from tob.Position, w io.Writer,
) (tob.Position, error) {
	var names envelope.Names
	var text []byte
	var ends []int // Of each delivery in text.
	for batch, err := range c.DeliveryBatches(ctx, from, !o.NoFollow) {
		if err != nil {
			return from, err
		}
		text, ends = text[:0], ends[:0]
		for _, d := range batch {
			if o.Format == "json" {
				text = envelope.AppendLine(text, d.Position, names.Of(d.Client), d.Sequence, d.Payload)
			} else {
				text = append(append(text, d.Payload...), '\n')
			}
			ends = append(ends, len(text))
		}
		written, err := w.Write(text)
		if whole, _ := slices.BinarySearch(ends, written+1); whole > 0 {
			from = batch[whole-1].Next()
		}
		if err != nil {
			return from, err
		}
	}
	return from, nil
}
