package walk

import (
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/process"
)

// canRollBack requires a cluster without a fault or a change, in which a peer of P stays up.
func (o *operator) canRollBack(s Step) bool {
	members, all := o.now.Members, o.everybody()
	calm := o.quiet() && o.now.Target == nil && !o.Tended && !o.throttled && !o.Durable
	if !calm || !slices.Contains(members, s.P) || len(all) < 2 {
		return false
	}
	for _, h := range o.all() {
		if h.able() != slices.Contains(all, h.id) || h.runs() && !h.hasState {
			return false
		}
	}
	stays := func(h *host) bool { return !slices.Contains(minority(members, s.P), h.id) }
	return o.quorum(members, stays) && (s.N != OfFounding || o.hosts[s.P].early != nil)
}

func (o *operator) rollBack(s Step) {
	h := o.hosts[s.P]
	rollBack{
		Step: s, cluster: o.cluster, voters: o.now.Members, all: o.everybody(), early: h.early,
		unaccused: o.unaccused,
		start:     func(id process.ID) { o.start(o.hosts[id]) },
		end:       func(how Kind, id process.ID) { o.suffer(Step{Do: how, P: id}) },
		write:     func(id process.ID) error { return o.write(o.hosts[id], 0) },
		files:     func() vfs.FS { return h.program.Node().Config().Storage.FS },
		err:       func() error { return h.program.Node().Err() },
		drop:      h.release,
	}.take()
}

// canRollBack is that of the operator. A removed process must not run on, since it hears no marks.
func (k *keeper) canRollBack(s Step) bool {
	members := k.now.Members()
	if !k.calm() || !slices.Contains(k.now.Acceptors(), s.P) || len(members) < 2 {
		return false
	}
	return len(k.those((*post).runs)) == len(members) && (s.N != OfFounding || k.post(s.P).early != nil)
}

func (k *keeper) rollBack(s Step) {
	p := k.post(s.P)
	rollBack{
		Step: s, cluster: k.cluster, voters: k.now.Acceptors(), all: k.now.Members(), early: p.early,
		unaccused: k.unaccused,
		start:     func(id process.ID) { k.cluster.Start(id) },
		end:       k.halt,
		write:     func(id process.ID) error { return k.append(k.post(id)) },
		files:     func() vfs.FS { return p.Config().Storage.FS },
		err:       func() error { return p.Err() },
		drop: func() {
			_ = p.Close() // The error is why it has ended.
			p.Registers = nil
		},
	}.take()
}
