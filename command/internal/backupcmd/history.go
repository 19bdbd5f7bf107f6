package backupcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"paxon/client"
	"paxon/node/backup"
	"paxon/register"
)

// history is the backup of a broadcast cluster that is being written. Its first source gives the header. If
// that source fails, any source gives the next batches. So each batch must be whole at only one of them.
type history struct {
	header  backup.Header
	to      *backup.Writer
	next    register.Instance
	failed  error         // Of the output. No other source helps then.
	origin  client.Status // Of the first source.
	unknown error         // Why there is no origin. No other source can be trusted then.
}

// complete asks the sources for the batches that the first one has not given, because of an error. It stays
// with a source while that helps, and gives up once none does.
func (c *history) complete(ctx context.Context, sources []source, first error) error {
	var failures []error
	round := roundOf(sources, 0)
	for c.next < c.header.Next && c.failed == nil {
		if round.Over() || ctx.Err() != nil {
			return errors.Join(first, errors.Join(failures...))
		}
		before := c.next
		at, err := round.Ask(ctx, func(ctx context.Context, at int) error {
			return c.addFrom(ctx, sources[at])
		})
		if c.next == before {
			failures = append(failures, err)
		} else {
			failures = nil
			round = roundOf(sources, at)
		}
	}
	return c.failed
}

// addFrom copies the next batches from a source, unless that may have another order.
func (c *history) addFrom(ctx context.Context, s source) error {
	status, err := s.greet(ctx)
	err = cmp.Or(c.unknown, err, c.origin.CheckOrder(status))
	if err != nil {
		return err
	}
	return s.read(ctx, c.next, c.add)
}

// add copies those batches of a backup that come next. It fails if there are none.
func (c *history) add(ctx context.Context, from io.Reader) error {
	_, err := backup.Read(ctx, from, func(r *backup.Reader) error {
		h := r.Header()
		if h.Kind != backup.Broadcast || h.Cluster != c.header.Cluster ||
			c.next < h.First || h.Next <= c.next {
			return fmt.Errorf("%v has the instances %d to %d of the cluster %q: expected instance %d of %q",
				h.Process, h.First, h.Next-1, h.Cluster, c.next, c.header.Cluster)
		}
		l := h.First
		for batch, err := range r.Batches() {
			if err == nil && l == c.next && l < c.header.Next {
				c.failed, c.next = c.to.Batch(batch), l+1
				err = c.failed
			}
			if l++; err != nil {
				return err
			}
		}
		return nil
	})
	return err
}
