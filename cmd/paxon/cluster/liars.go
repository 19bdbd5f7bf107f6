package cluster

import (
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/client"
	"paxon/internal/ids"
	"paxon/internal/wait"
	"paxon/process"
	"paxon/seasons"
)

// CheckLiars returns an error unless a cluster of so many processes tolerates these liars.
func CheckLiars(v seasons.Variant, processes int, liars []process.ID) error {
	for i, p := range liars {
		switch {
		case v.Liars == nil:
			return fmt.Errorf("%s tolerates no liar: expected a Byzantine variant, such as byzantine+fall",
				v.Name)
		case p < 1 || int(p) > processes:
			return fmt.Errorf("process %d of %d: expected 1 to %d", uint32(p), processes, processes)
		case slices.Contains(liars[:i], p):
			return fmt.Errorf("process %d twice: expected each liar once", uint32(p))
		case len(liars) > v.Liars(processes):
			return fmt.Errorf("%d liars among %d processes of %s: expected at most %d, or more processes",
				len(liars), processes, v.Name, v.Liars(processes))
		}
	}
	return nil
}

// RememberLiars adds liars that CheckLiars accepts to those of the earlier runs in the directory. A
// conviction outlasts its run, so all of them count. The error is a *DirError if the variant tolerates fewer.
func (l *Local) RememberLiars(liars []process.ID) error {
	if len(liars) == 0 {
		return nil
	}
	before := l.config.Liars
	all := ids.Union(before, slices.Sorted(slices.Values(liars)))
	if most := l.variant.Liars(l.config.Processes); len(all) > most {
		return &DirError{
			Dir: l.dir,
			Came: fmt.Sprintf("has had the liars %v, which stay convicted, and would have %d with %v",
				before, len(all), liars),
			Expected: fmt.Sprintf("at most %d: give the same --liar, none, or a new directory", most),
		}
	}
	l.config.Liars = all
	return l.writeConfig()
}

// correct returns those of some processes that do not lie.
func (r *run) correct(some []process.ID) []process.ID {
	lies := func(p process.ID) bool { return slices.Contains(r.Liars, p) }
	return slices.DeleteFunc(slices.Clone(some), lies)
}

// witness asks a correct process for its view, and for its evidence, which must be valid.
func (r *run) witness(ctx context.Context) (*client.Client, client.Byzantine, error) {
	all, _ := split(r.Processes, nil)
	m := r.members[r.correct(all)[0]-1]
	c, err := m.up(ctx)
	if err != nil {
		return nil, client.Byzantine{}, err
	}
	s, err := c.Status(ctx)
	if err != nil || s.Byzantine == nil {
		return c, client.Byzantine{}, err
	}
	for _, e := range s.Byzantine.Evidence {
		if !e.Proves(r.Keys.Verifier) {
			err = fmt.Errorf("%v has evidence against %v that is not valid: expected two signatures",
				m.id, e.Liar)
		}
	}
	return c, *s.Byzantine, err
}

// unproved returns the liars that there is no evidence against.
func (r *run) unproved(s client.Byzantine) []process.ID {
	return slices.DeleteFunc(slices.Clone(r.Liars), func(p process.ID) bool {
		return slices.ContainsFunc(s.Evidence, func(e client.Evidence) bool { return e.Liar == p })
	})
}

// promote returns once a liar leads, or all are convicted. A liar cannot depose a correct leader. So promote
// restarts each one, which then gives up its view.
func (r *run) promote(ctx context.Context) error {
	all, _ := split(r.Processes, nil)
	var deposed process.View
	for again := time.Now(); ; {
		_, s, err := r.witness(ctx)
		if err != nil || s.View == 0 {
			return err
		}
		leader := s.View.Leader(all)
		if left := r.unproved(s); len(left) == 0 || slices.Contains(left, leader) {
			return nil
		}
		// A leader that had not entered its view before the restart keeps it.
		if !slices.Contains(r.Liars, leader) && (s.View > deposed || time.Now().After(again)) {
			m := r.members[leader-1]
			m.kill(false)
			if err := m.run(ctx); err != nil {
				return err
			}
			m.restarts++
			deposed, again = s.View, time.Now().Add(r.RestartAfter)
		}
		if err := wait.For(ctx, tick); err != nil {
			return err
		}
	}
}

// expose returns the evidence against all liars. One that has had nothing to propose is promoted, and gets an
// empty message that is no line of the run.
func (r *run) expose(ctx context.Context) ([]client.Evidence, error) {
	for {
		_, s, err := r.witness(ctx)
		if err != nil || s.View == 0 || len(r.unproved(s)) == 0 {
			return s.Evidence, err
		}
		if err := r.promote(ctx); err != nil {
			return nil, err
		}
		c, _, err := r.witness(ctx)
		if err == nil {
			_, err = c.Broadcast(ctx, nil)
		}
		if err != nil && !client.Retryable(err) {
			return nil, err
		}
		if err := wait.For(ctx, tick); err != nil {
			return nil, err
		}
	}
}

// patiently returns the context of promote or expose.
func (r *run) patiently(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(ctx, r.Stall, fmt.Errorf(
		"no evidence against all of %v after %v: expected each to lead and to lie", r.Liars, r.Stall))
}
