package machine

import (
	"context"
	"errors"
	"io"

	"paxon/machine/replica"
	"paxon/machine/survey"
	"paxon/node"
	"paxon/node/metrics"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// Follower is a machine whose commands are the messages of a plain broadcast. The program broadcasts at Node.
// A Follower has the images, the truncation and the backups of a Replica, and no sessions or reads. Its
// methods are safe for concurrent use.
type Follower struct{ host *host }

// Follow is Open for a Follower. It returns once the stored history is applied.
//
// The directory may be one of node.Open, and so may the peers. Such a peer cannot fetch an image. Once it has
// been heard, the history that it lacks is kept. The variant must have no liars.
//
// The directory may also be one of Begin. The cluster must then have the name that "paxon backup --verify"
// prints, or the error is a *node.ConfigError.
func Follow(c Config, m Machine) (*Follower, error) {
	var err error
	if c.Node, _, err = c.Node.Recall(); err != nil {
		return nil, c.abandon(err)
	}
	if c.Node.Byzantine() {
		return nil, c.abandon(errors.New("machine: Follow with a variant that has liars: expected Open"))
	}
	if c.Version > 0 || c.FirstVersion > 0 || c.Clock != nil || c.DigestEvery != 0 {
		return nil, c.abandon(errors.New("machine: Follow with a version, a Clock or DigestEvery: " +
			"expected Open, because plain messages carry none of these"))
	}
	h, err := open(c, m, true)
	if err != nil {
		return nil, err
	}
	return &Follower{h}, nil
}

// following adds the part of a Follower to a variant. The node could not add its surveys around that.
func (h *host) following(v seasons.Variant) seasons.Variant {
	return replica.Retrofit(survey.Retrofit(v), func(_ seasons.Host, p *replica.Part) {
		h.part = p
		h.table = p.TOB().Table()
		h.lacksTable = p.TOB().Copying()
	})
}

// replay applies the history that a Follower has started with. An image of an earlier instance might have
// another table of clients than the broadcast had.
func (h *host) replay() (err error) {
	for more := true; more && h.applier.progress.applied() < h.table.Next; {
		more, err = h.applyFrom(h.applier.progress.applied())
	}
	return err
}

// Node is the process under the machine. Its Truncate drops nothing: the Follower truncates by itself.
func (f *Follower) Node() *node.Node { return f.host.node }

// Applied is the first instance that is not applied, or 0 without a valid state.
func (f *Follower) Applied() register.Instance { return f.host.applier.progress.applied() }

// Await waits until an instance is applied, or an image has replaced it. The error is that of ctx, or of a
// process that has stopped.
func (f *Follower) Await(ctx context.Context, l register.Instance) error {
	return f.host.awaitApplied(ctx, l)
}

// CatchUp waits until the machine has applied every message that was acknowledged before the call. It
// needs a quorum. The error is one of node.Node.CatchUp, or of Await.
func (f *Follower) CatchUp(ctx context.Context) error {
	if err := f.host.checkReplica(); err != nil {
		return err
	}
	next, err := f.host.askQuorum(ctx)
	if err != nil {
		return err
	}
	return f.Await(ctx, next-1)
}

// Backup is Replica.Backup. Begin and then Follow continue its file as a new cluster.
func (f *Follower) Backup(ctx context.Context, w io.Writer) (tob.Position, error) {
	return f.host.Backup(ctx, w)
}

// Status is Replica.Status, without Reads.
func (f *Follower) Status(ctx context.Context) (Status, error) { return f.host.Status(ctx) }

// Monitor is Replica.Monitor.
func (f *Follower) Monitor() *metrics.Monitor { return f.host.Monitor() }

// Close is Replica.Close.
func (f *Follower) Close() error { return f.host.close() }
