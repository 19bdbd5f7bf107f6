package node

import (
	"context"
	"fmt"
	"slices"

	"github.com/sirupsen/logrus"

	"paxon/process"
)

// Log returns the logger of the process.
func (r *Registers) Log() logrus.FieldLogger { return r.log }

// Config returns the configuration of the process. The caller must not change its maps and slices.
func (r *Registers) Config() RegistersConfig { return r.config }

// Healthy returns nil if the event loop answers before ctx ends and the disk makes progress. The error is
// that of Gone, a *StalledError, ErrClosed or the failure of the process.
func (r *Registers) Healthy(ctx context.Context) error {
	_, err := r.healthyStatus(ctx)
	return err
}

func (r *Registers) healthyStatus(ctx context.Context) (RegistersStatus, error) {
	s, err := r.Status(ctx)
	switch gone := r.Gone(); {
	case gone != nil && r.Err() == nil:
		err = gone
	case err == nil && !s.Healthy:
		err = &StalledError{"an fsync has not ended for seconds: check the disk"}
	case err != nil && ctx.Err() != nil && r.Err() == nil:
		err = &StalledError{"the event loop does not answer: it is overloaded, or the disk blocks it"}
	}
	return s, err
}

// Ready returns nil if the process can serve. It must be Healthy, a proposer, and connected to a quorum of
// each phase. CASPaxos has no heartbeats, so a peer that hangs counts until its connection breaks. The error
// is that of Healthy, a *NotMemberError or a *StalledError.
func (r *Registers) Ready(ctx context.Context) error {
	if r.closing.Load() && r.Err() == nil {
		return ErrClosed
	}
	s, err := r.healthyStatus(ctx)
	if err != nil {
		return err
	}
	c := s.Configuration
	if !slices.Contains(c.Proposers, r.id) {
		return &NotMemberError{r.id, c.Proposers}
	}
	reached := slices.DeleteFunc(slices.Clone(c.Acceptors()), func(p process.ID) bool {
		return p != r.id && !s.Links.Peers[p].Connected
	})
	if !c.Prepare.Enough(reached) || !c.Accept.Enough(reached) {
		return &StalledError{fmt.Sprintf("%v reaches only %v of the acceptors %v, which is no quorum: check "+
			"whether the others run, and whether this one reaches them", r.id, reached, c.Acceptors())}
	}
	return nil
}

// Variant names the algorithm of the process, such as "caspaxos".
func (s RegistersStatus) Variant() string { return RegistersConfig{Registers: s.Registers}.variant() }
