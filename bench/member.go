package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/process"
)

// member is one member of the cluster in this process, with its load and its gate, if it has them.
type member struct {
	Member
	id        process.ID
	applied   *Sequence
	opened    time.Duration // How long it took to open.
	load      *load
	gate      *gate
	takeovers takeovers
}

// openMembers opens the members of a request at the same time.
func (c *child) openMembers(system System, o *openRequest) error {
	if err := os.MkdirAll(o.Dir, 0o700); err != nil { // On another machine it is not there yet.
		return err
	}
	opening, cancel := context.WithTimeout(c.ctx, stallTime)
	defer cancel()
	all, opening := errgroup.WithContext(opening)
	for _, id := range o.Nodes {
		m := &member{id: id, takeovers: takeovers{self: memberOf(id)}}
		c.members = append(c.members, m)
		s := Setup{
			Member: memberOf(id), Addresses: o.Peers, Dir: filepath.Join(o.Dir, id.String()),
			Fsync: c.setting.Fsync, Outstanding: c.setting.mostOutstanding(),
			Suspicion: cmp.Or(o.Suspicion, suspicion), child: c,
			RoundTrip: o.RoundTrip, Bandwidth: c.setting.Bandwidth,
			Again: o.Again, Faults: c.setting.Fault != "", Led: m.takeovers.led, Patience: o.patience(),
		}
		if reach := o.Reach[id]; reach != nil {
			s.Addresses = reach
		}
		if (!o.Again || s.Faults) && c.learns(id) {
			m.applied = newSequence(id, c.setting.Size)
			m.applied.ordered, m.applied.repeats = c.setting.System == "" && !o.Repeats, o.Repeats
			m.applied.callers, m.applied.numberAt = c.setting.Callers, c.setting.numberAt()
			s.Applied = m.applied
		}
		all.Go(func() (err error) {
			begun := time.Now()
			if m.Member, err = system.Open(opening, s); err != nil {
				return err
			}
			m.opened = time.Since(begun)
			switch {
			case len(o.GatesAt) > 0:
				m.gate, err = openGate(m.Member, s.Member, o.GatesAt[s.Member])
			case o.Gate != "":
				m.gate, err = openGate(m.Member, s.Member, net.JoinHostPort(o.Gate, "0"))
			}
			return err
		})
	}
	return all.Wait()
}

// learns reports whether a member delivers. With the season roles, only learners do.
func (c *child) learns(id process.ID) bool {
	v, err := c.catalog.ByName(c.setting.Variant)
	return c.setting.System != "" || err != nil || v.Roles.Learns(id) // Open reports the error.
}

// settle waits until the member has applied count messages, and checks that there are no others.
func (m *member) settle(ctx context.Context, count uint64) (settledReply, error) {
	if err := m.Settle(ctx, count); err != nil {
		return settledReply{}, fmt.Errorf("%v: %w", m.id, err)
	}
	digest, err := m.applied.whole(count)
	return settledReply{m.id, count, m.applied.repeated.Load(), digest}, err
}

// account adds what the member has used of what the operating system does not count.
func (m *member) account(u *usage) error {
	if p, ok := m.Member.(*paxonMember); ok {
		return p.account(u)
	}
	counts, ok := m.Member.(Metered)
	if !ok {
		return nil
	}
	forces, wireBytes, err := counts.Metered()
	u.Forces += forces
	u.WireBytes += wireBytes
	return err
}

// close ends the member, if it was opened.
func (m *member) close() error {
	if m.Member == nil {
		return nil
	}
	err := m.Close()
	if m.gate != nil {
		m.gate.close()
	}
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}
