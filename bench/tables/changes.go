package tables

import (
	"context"
	"encoding/binary"
	"fmt"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/process"
)

// adder is the loop of a client of CASPaxos, on real processes and on simulated ones.
type adder struct {
	key   string
	inOne bool            // A round is a single change.
	read  *caspaxos.State // Nil unless the read of this round is done.
}

func (c contender) adderAt(p process.ID) *adder {
	return &adder{key: fmt.Sprintf("counter %d", p), inOne: c.inOne}
}

// next returns the next change. A read is nil, and a write adds one if nobody else has written.
func (a *adder) next() caspaxos.Change {
	switch {
	case a.inOne:
		return caspaxos.Func(func(s caspaxos.State) caspaxos.Next {
			return caspaxos.Next{Changes: true, Exists: true, Value: more(s.Value)}
		})
	case a.read != nil:
		return caspaxos.CompareAndSet{Version: a.read.Version, Value: more(a.read.Value)}
	}
	return nil
}

// take takes the outcome of that change.
func (a *adder) take(o caspaxos.Outcome) error {
	switch {
	case o.Status != caspaxos.Done:
		return fmt.Errorf("tables: a change of %q ended with status %d: expected that it is done",
			a.key, o.Status)
	case a.read == nil:
		a.read = &o.State
	case !a.inOne && o.Result != true:
		return fmt.Errorf("tables: %q is at version %d: expected %d, because nobody else writes it",
			a.key, o.State.Version, a.read.Version)
	default:
		a.read = nil
	}
	return nil
}

// more is the value of a counter that counted one more.
func more(value []byte) []byte {
	n, _ := binary.Uvarint(value) // 0 where there is none.
	return binary.AppendUvarint(nil, n+1)
}

// openChanges opens a real process of CASPaxos. It is ready after a first round, which connects it.
func (c contender) openChanges(at node.Config) (member, error) {
	r, err := node.OpenRegisters(node.RegistersConfig{
		Cluster: at.Cluster, Process: at.Process, Dir: at.Dir, Peers: at.Peers, Listen: at.Listen,
		Log: at.Log, Options: c.changes, AutoInit: true,
	})
	a := c.adderAt(at.Process)
	round := func(ctx context.Context) error {
		a.read = nil // An interrupted round may have left it.
		for range c.steps() {
			o, err := r.Change(ctx, a.key, a.next())
			if err != nil {
				return err
			}
			if err := a.take(o); err != nil {
				return err
			}
		}
		return nil
	}
	return member{r, round, round}, err
}
