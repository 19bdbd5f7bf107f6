package walk

import (
	"context"
	"slices"

	"paxon/kv/registers"
	"paxon/process"
)

// serving returns the processes that must serve.
func (k *keeper) serving() []process.ID { return k.those(k.owes) }

// canDegrade reports whether the cluster serves, also without Q, and nothing else delays a write.
func (k *keeper) canDegrade(s Step) bool {
	serving := k.serving()
	if s.Q != 0 && !slices.Contains(serving, s.Q) {
		return false
	}
	hindered := k.throttled || k.Thin > 0 || len(k.cuts) > 0
	return k.steady() && !hindered && quorate(k.now, without(serving, s.Q))
}

// degrade judges OW21 and OW22.
func (k *keeper) degrade(s Step) {
	if s.Q != 0 {
		k.halt(Kill, s.Q)
	}
	d := degradation{step: s, cluster: k.cluster, fsyncs: registersFsyncs}
	for _, id := range k.serving() {
		d.patients = append(d.patients, k.patient(k.post(id)))
	}
	property, err := d.judge(k.t.Context())
	k.must(property, err, "with fsyncs of %v", s.Fsync)
	if s.Q != 0 {
		k.cluster.Start(s.Q)
	}
}

// patient returns the clients of a process. Each write has a new key, and so needs both phases.
func (k *keeper) patient(p *post) patient {
	write := func(ctx context.Context) error {
		key := k.newValue()
		if _, _, err := registers.New(p.Registers).Begin(ctx, key, setTo([]byte(key)))(); err != nil {
			return err
		}
		k.mu.Lock()
		defer k.mu.Unlock()
		k.cold[key] = key
		return nil
	}
	status := func(ctx context.Context) error {
		_, err := p.Status(ctx)
		return err
	}
	return patient{id: p.id, write: write, status: status}
}
