package torture

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"

	"paxon/cmd/paxon/cluster"
	"paxon/process"
	"paxon/tob"
)

// startError is a process that started although it had to refuse, or refused without naming the reason.
type startError struct {
	Process        process.ID
	Came, Expected string
}

// Error says both sides.
func (e *startError) Error() string {
	return fmt.Sprintf("%v %s: expected %s", e.Process, e.Came, e.Expected)
}

// forgottenError is a process that shows fewer messages than before it was stopped in order.
type forgottenError struct {
	Process      process.ID
	Before, Next tob.Position // Positions of the next message, before and after.
}

// Error names both positions.
func (e *forgottenError) Error() string {
	return fmt.Sprintf("%v had shown all messages before %v when it was stopped, and after its restart only "+
		"those before %v: expected no less than it had shown", e.Process, e.Before, e.Next)
}

// restart stops a process in order and starts it again. All kinds but Restart change files in between.
func (r *round) restart(ctx, faulty context.Context, m *member, f fault) error {
	if !r.Variant.Recovers || (f.kind != Restart && r.Files == nil) || !r.mayCrash(m.id) {
		return nil
	}
	ended, err := m.end()
	if !ended || err != nil {
		return err
	}
	defer func() { r.count(f.kind) }()
	wait(faulty, f.lasts)
	random := rand.New(rand.NewPCG(f.random, 0))
	if f.kind != Restart && f.kind != Edit && !r.work.copied(m) {
		f.kind = Restart
	}
	switch f.kind {
	case Edit:
		return m.startEdited(ctx, r.Files(m.id), random)
	case Damage:
		return m.startDamaged(ctx, r.Files(m.id), random)
	case Empty:
		err = r.Files(m.id).empty(random)
	case Image:
		if err = r.Files(m.id).damageImage(random); errors.Is(err, errNoFiles) {
			f.kind, err = Restart, nil
		}
	default:
	}
	if err != nil {
		return err
	}
	return m.start(ctx)
}

// startEdited demands that the process refuses an edited configuration, then restores it (TT6).
func (m *member) startEdited(ctx context.Context, files Files, random *rand.Rand) error {
	change, restore, err := files.edit(random, m.id)
	if err != nil {
		return err
	}
	err = m.start(ctx)
	if err == nil && m.alive() {
		return &startError{m.id, "started with " + change, "a refusal"}
	}
	if _, refused := errors.AsType[*cluster.DiedError](err); !refused {
		return err
	}
	if err := restore(); err != nil {
		return err
	}
	return m.start(ctx)
}

// startDamaged starts the process with a damaged file. If the process refuses, it restores the file (TT6).
func (m *member) startDamaged(ctx context.Context, files Files, random *rand.Rand) error {
	m.damaged()
	damaged, err := files.damage(random)
	if err != nil {
		return err
	}
	if err := files.mendHistory(ctx, damaged); err != nil {
		return fmt.Errorf("the check of %v with %v: %w", m.id, damaged, err)
	}
	err = m.start(ctx)
	if _, refused := errors.AsType[*cluster.DiedError](err); !refused {
		m.scar()
		return err
	}
	if !strings.Contains(err.Error(), files.Storage) {
		return &startError{
			m.id, fmt.Sprintf("did not start with %v, and said: %v", damaged, err),
			"a reason that names " + files.Storage,
		}
	}
	if err := damaged.putBack(); err != nil {
		return err
	}
	if err := m.start(ctx); err != nil {
		return fmt.Errorf("%v, and put back: %w", damaged, err)
	}
	return nil
}

// fill makes the disk of a process full for a time. Then it restarts the process with room on the disk.
func (r *round) fill(ctx, faulty context.Context, m *member, f fault) error {
	if !r.Variant.Recovers || !r.mayCrash(m.id) {
		return nil
	}
	s, err := m.fill(f.random % r.work.room())
	if s == nil || err != nil {
		return err
	}
	r.count(Full)
	wait(faulty, f.lasts)
	if !m.present(s) || !m.kill(false) {
		return nil // It was killed meanwhile, and that fault starts it again.
	}
	return m.start(ctx)
}
