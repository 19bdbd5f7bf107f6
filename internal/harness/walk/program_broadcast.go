package walk

import (
	"context"
	"errors"

	"paxon/node"
	"paxon/node/backup"
	"paxon/register"
	"paxon/tob"
)

// broadcasts is the subject Broadcast. The first write at each process is by a named client, and then every
// third. That client outlives processes and restores.
type broadcasts struct {
	last       tob.Broadcast // Of the named client. It is zero if there is none.
	unanswered bool          // The client must send last again.
	inherited  bool          // The client has sent nothing to this cluster, which may lack its last messages.
	backups    int           // How many were asked for.
}

type broadcaster struct {
	*broadcasts
	node  *node.Node
	plain int // The number of plain writes before the next named one. Only a success raises it.
}

func (b *broadcasts) open(c node.Config) (program, error) {
	n, err := node.Open(c)
	return &broadcaster{broadcasts: b, node: n}, err
}

func (b *broadcasts) restore(ctx context.Context, c node.Config, from *saved) (err error) {
	if !c.Join {
		b.inherited = true
		_, err = node.Restore(ctx, c, from.reader())
	}
	return err
}

func (*broadcasts) salvage(ctx context.Context, s *node.Survivor) (*saved, error) {
	b := &saved{}
	if _, err := s.Backup(ctx, &b.file); err != nil {
		return nil, err
	}
	err := b.readHistory(ctx)
	return b, err
}

func (b *broadcaster) Node() *node.Node            { return b.node }
func (b *broadcaster) Close() error                { return b.node.Close() }
func (*broadcaster) hasState(context.Context) bool { return true }

func (b *broadcaster) write(ctx context.Context, payload []byte) (tob.Position, error) {
	if b.plain > 0 {
		b.plain--
		return b.node.Broadcast(ctx, payload)
	}
	at, err := b.writeNamed(ctx, payload)
	if err == nil {
		b.plain = 2
	} else if b.inherited || errors.Is(err, node.ErrExpired) { // The operator judges an expiry.
		b.last, b.unanswered = tob.Broadcast{}, false
	}
	b.inherited = false
	return at, err
}

// writeNamed sends the next message of the named client, after its last one if that has had no answer.
func (b *broadcaster) writeNamed(ctx context.Context, payload []byte) (at tob.Position, err error) {
	if b.unanswered {
		_, err = b.node.BroadcastAs(ctx, b.last)
		if errors.Is(err, node.ErrForgotten) { // It is delivered, because the client reuses no sequence.
			err = nil
		}
	} else if b.last.Sequence == 0 {
		b.last.Client, err = b.node.NewClient(ctx)
	}
	if err != nil {
		return at, err
	}
	next := tob.Broadcast{Client: b.last.Client, Sequence: b.last.Sequence + 1, Payload: payload}
	at, err = b.node.BroadcastAs(ctx, next)
	if !errors.Is(err, node.ErrNotSent) { // Otherwise the sequence is still free.
		b.last, b.unanswered = next, err != nil
	}
	return at, err
}

func (b *broadcaster) read(context.Context) (view, error) {
	first, next := b.node.Bounds()
	v := view{first: first, moved: b.node.Restores().Moved()}
	for in := first; in < next; in = first + register.Instance(len(v.instances)) {
		batches, err := b.node.Batches(in)
		if err != nil {
			return v, err
		}
		if len(batches) == 0 {
			return v, errors.New("the history was truncated during the read")
		}
		for _, batch := range batches {
			v.instances = append(v.instances, valuesOf(batch))
		}
	}
	return v, nil
}

func valuesOf(batch register.Value) (values []string) {
	for s := tob.Scan(batch); s.Next(); {
		values = append(values, valueOf(s.Message().Payload))
	}
	return values
}

func (b *broadcaster) truncate(ctx context.Context) error {
	_, next := b.node.Bounds()
	_, err := b.node.Truncate(ctx, next)
	return err
}

func (b *broadcaster) backup(ctx context.Context) (*saved, error) {
	s := &saved{}
	b.backups++
	options := node.BackupOptions{Wait: patience, Stale: b.backups%2 == 1}
	if options.Stale { // So the walk judges the end of a read as that of a backup.
		waiting, cancel := context.WithTimeoutCause(ctx, patience, node.ErrNoQuorum)
		defer cancel()
		if err := b.node.AwaitLatest(waiting); err != nil {
			return nil, err
		}
	}
	if _, err := b.node.Backup(ctx, &s.file, options); err != nil {
		return nil, err
	}
	err := s.readHistory(ctx)
	return s, err
}

// readHistory sets the other fields from the file.
func (s *saved) readHistory(ctx context.Context) error {
	_, err := backup.Read(ctx, s.reader(), func(r *backup.Reader) error {
		s.cluster, s.content.first = r.Header().Name(clusterName), r.Header().First
		s.restores = r.Header().Restores
		s.content.moved = s.restores.Moved()
		s.gap = backup.Continued(s.cluster, r.Header().Next).Gap
		for batch, err := range r.Batches() {
			if err != nil {
				return err
			}
			s.content.instances = append(s.content.instances, valuesOf(batch))
		}
		return nil
	})
	return err
}
