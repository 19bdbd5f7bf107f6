package torture

import (
	"context"
	"fmt"
	"slices"

	"paxon/process"
)

// revives reports whether a crash costs a process its vote, and the cluster gives that back.
func (r *round) revives() bool { return r.Variant.Crashes != nil && Editable(r.Variant) }

// risk is mayCrash for a time. The process counts as crashed until each call's over has been called.
func (r *round) risk(m *member) (over func(), allowed bool) {
	r.mu.Lock()
	m.risks++
	r.mu.Unlock()
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		if m.risks--; m.risks == 0 {
			r.crashed = slices.DeleteFunc(r.crashed, func(p process.ID) bool { return p == m.id })
		}
	}, r.mayCrash(m.id)
}

// pace causes a fault that ends a process. That counts as crashed until it is ready, or removed (TT11).
func (r *round) pace(ctx, faulty context.Context, m *member, f fault) error {
	over, allowed := r.risk(m)
	defer over()
	if !allowed {
		return nil
	}
	if err := r.hit(ctx, faulty, m, f); err != nil {
		return err
	}
	return r.persist(ctx, faulty, "that it is, without an operator (TT11 Back)", func() (string, error) {
		if s := m.status(r.Patience); !s.Ready && m.alive() {
			return fmt.Sprintf("%v was not ready after its restart (%s)", m.id, s.Problem), nil
		}
		return "", nil
	})
}
