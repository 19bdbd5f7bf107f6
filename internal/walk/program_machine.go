package walk

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"paxon/machine"
	"paxon/node"
	"paxon/register"
	"paxon/tob"
)

// list is a machine that keeps the values of its commands. The result of a command is the new length.
type list struct{ values []string }

func (l *list) Apply(c machine.Command) []byte {
	l.values = append(l.values, valueOf(c.Bytes))
	return strconv.AppendInt(nil, int64(len(l.values)), 10)
}

func (l *list) Snapshot() (machine.Image, error) {
	values := l.values
	return func(w io.Writer) error {
		_, err := fmt.Fprintf(w, "%-*s", floodBytes, strings.Join(values, " "))
		return err
	}, nil
}

func (l *list) Restore(r io.Reader) error {
	text, err := io.ReadAll(r)
	l.values = strings.Fields(string(text))
	return err
}

// replicated is the configuration of a machine or a store. An image takes seconds, so that commands can
// overtake it.
func replicated(c node.Config) machine.Config {
	m := machine.Config{Node: c, ImageRate: floodBytes / 2}
	if c.RetainBytes > 0 {
		m.ImageBytes = absentBytes
	}
	return m
}

func stateful(s machine.Status, err error) bool { return err == nil && !s.NeedsImage && s.Applied > 0 }

// machines is the subject Machine.
type machines struct{ backups int }

type replica struct {
	*machines
	*machine.Replica[*list]
}

func (m *machines) open(c node.Config) (program, error) {
	r, err := machine.Open(replicated(c), &list{})
	return replica{m, r}, err
}

func (*machines) restore(_ context.Context, c node.Config, b *saved) error {
	return machine.Begin(replicated(c), b.reader())
}

func (*machines) salvage(context.Context, *node.Survivor) (*saved, error) {
	return nil, errors.ErrUnsupported // machine.Salvage gives a state, and no backup for Begin.
}

func (r replica) write(ctx context.Context, payload []byte) (tob.Position, error) {
	result, err := r.Do(ctx, payload)
	if err != nil {
		return tob.Position{}, err
	}
	length, err := strconv.Atoi(string(result.Value))
	return tob.Position{Instance: register.Instance(length)}, err
}

func (r replica) read(ctx context.Context) (v view, err error) {
	err = r.Read(ctx, func(l *list) { v = listed(l.values) })
	return v, err
}

func (r replica) backup(ctx context.Context) (s *saved, err error) {
	r.backups++
	s = &saved{cluster: clusterName + strconv.Itoa(r.backups)}
	if s.content, err = r.read(ctx); err == nil {
		_, err = r.Backup(ctx, &s.file)
	}
	return s, err
}

func (r replica) truncate(ctx context.Context) error {
	_, err := r.Truncate(ctx)
	return err
}

func (r replica) hasState(ctx context.Context) bool { return stateful(r.Status(ctx)) }
