package walk

import (
	"context"
	"slices"
	"sync"
)

// canDegrade reports whether the cluster serves, also without Q, and nothing else delays a write.
func (o *operator) canDegrade(s Step) bool {
	steady := o.quiet() && o.now.Target == nil
	hindered := o.throttled || o.Thin > 0 || o.troubled()
	// A small table of clients may expire a write that waits.
	if !steady || hindered || o.fewClients {
		return false
	}
	if s.Q == 0 {
		return len(o.serving()) > 0
	}
	stays := func(h *host) bool { return h.able() && h.id != s.Q }
	return slices.Contains(o.serving(), s.Q) && o.quorum(o.now.Members, stays) && o.otherHolds(o.hosts[s.Q])
}

// degrade judges OW21 and OW22.
func (o *operator) degrade(s Step) {
	if s.Q != 0 {
		o.crash(o.cluster.Kill, s.Q)
	}
	d := degradation{step: s, cluster: o.cluster, fsyncs: variantFsyncs}
	if o.isDefault() {
		d.fsyncs = usualFsyncs
	}
	var books sync.Mutex
	for _, id := range o.serving() {
		d.patients = append(d.patients, o.patient(o.hosts[id], &books))
	}
	if property, err := d.judge(o.t.Context()); err != nil {
		o.fail(property, "with fsyncs of %v, %v", s.Fsync, err)
	}
	if s.Q != 0 {
		o.start(o.hosts[s.Q])
	}
}

// patient returns the clients of a process. The mutex guards the operator's names and ledger.
func (o *operator) patient(h *host, books *sync.Mutex) patient {
	write := func(ctx context.Context) error {
		books.Lock()
		value := o.newValue()
		books.Unlock()
		if kept, isStore := h.program.(store); isStore {
			return kept.overwrite(ctx, h.id.String(), value, len(value))
		}
		at, err := concurrentWrite(h.program)(ctx, []byte(value))
		if err == nil {
			books.Lock()
			defer books.Unlock()
			o.ledger.acknowledge(at, value)
		}
		return err
	}
	status := func(ctx context.Context) error {
		_, err := h.program.Node().Status(ctx)
		return err
	}
	return patient{id: h.id, write: write, status: status}
}
