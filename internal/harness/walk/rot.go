package walk

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"paxon/internal/durable"
	"paxon/machine"
	"paxon/node"
	"paxon/node/storage"
	"paxon/process"
)

// Bits flip in old files, and the operator follows "A file is damaged" in docs/recovery.md.

// Named is the property of damaged files.
const Named Property = "OW14 Named"

// So many writes of so many bytes close more segments than can hold live records.
const rotWrites, rotBytes = 48, 6 << 10

// rotting draws a walk that begins with damage, and may meet more.
func (d *drawer) rotting() Setting {
	s := d.setting()
	s.Subject = pick(d, Broadcast, Machine, Machine, Store)
	s.Durable = s.Subject == Machine && d.IntN(2) == 0
	s.Retain = s.Retain && s.Subject != Broadcast
	kind := RotHistory
	if s.Retain {
		kind = RotSnapshot
	}
	d.urn = append(d.urn, kind, kind, kind, kind, kind, RotSnapshot, RotSnapshot)
	p := 1 + d.IntN(s.Founders)
	first := Step{Do: kind, P: process.ID(p), N: d.IntN(2)}
	if s.Founders > 1 {
		first.Q = pick(d, 0, process.ID(p%s.Founders+1), process.ID(p%s.Founders+1))
	}
	d.ahead, d.left = []Step{first}, min(d.left, fewestSteps)
	return s
}

// rotWords describes a step with damage, and is empty for any other.
func (s Step) rotWords() string {
	who := fmt.Sprint(without([]process.ID{s.P, s.Q}, 0))
	return map[Kind]string{
		RotHistory: fmt.Sprintf("flip a bit in another old batch at each of %s, and restart them; a further "+
			"member is lost: %t; replace them all", who, s.N == 1),
		RotSnapshot: fmt.Sprintf("stop all, flip a bit in the snapshots of %s, and start those first", who),
	}[s.Do]
}

// canRot is can for the steps with damage. They begin in a cluster whose processes all serve.
func (o *operator) canRot(s Step) bool {
	members := o.now.Members
	if !o.allServe() || o.Tended || o.Thin > 0 || s.P == s.Q ||
		!slices.Contains(members, s.P) || s.Q != 0 && !slices.Contains(members, s.Q) {
		return false
	}
	if s.Do == RotSnapshot {
		return o.Subject == Machine || o.Subject == Store && o.Retain
	}
	return !o.Retain && o.fresh()+4 <= lastID
}

// bit is a flipped bit.
type bit struct {
	path string
	at   int
}

func (o *operator) readFile(id process.ID, path string) []byte {
	f, err := o.cluster.Files(id).Open(path)
	demand(Named, err, "%s is gone, although nothing has replaced it", path)
	defer f.Close()             //nolint:errcheck // It was only read.
	content, _ := io.ReadAll(f) // A file in memory does not fail.
	return content
}

// flip flips bits at a process that is down. A second call restores the files.
func (o *operator) flip(id process.ID, bits []bit) {
	o.hosts[id].flipped = append(o.hosts[id].flipped, bits...)
	for _, b := range bits {
		content := o.readFile(id, b.path)
		content[b.at] ^= 4
		demand(Runs, durable.Replace(o.cluster.Files(id), b.path, content), "%s cannot be written", b.path)
	}
}

// paths returns the files of a folder whose names have one of some endings.
func (o *operator) paths(id process.ID, folder string, endings ...string) (paths []string) {
	files := o.cluster.Files(id)
	dir := files.PathJoin(id.String(), folder)
	names, _ := files.List(dir) // A folder that is missing has none.
	for _, name := range slices.Sorted(slices.Values(names)) {
		if slices.ContainsFunc(endings, func(end string) bool { return strings.HasSuffix(name, end) }) {
			paths = append(paths, files.PathJoin(dir, name))
		}
	}
	return paths
}

// rotBatch damages the batch of one of some values. It spares the files with promises, which a start reads.
// Later are the values that lie well behind it.
func (o *operator) rotBatch(id process.ID, values []string) (bits []bit, later []string) {
	var refused error
	for i, value := range values {
		text := value + "    "
		if bits = nil; o.Subject == Store {
			text = value + value + value
		}
		for _, path := range o.paths(id, "log", ".seg") {
			if at := bytes.Index(o.readFile(id, path), []byte(text)); at >= 0 {
				bits = append(bits, bit{path, at})
			}
		}
		o.flip(id, bits)
		s, err := node.OpenSurvivor(id.String(), storage.Options{FS: o.cluster.Files(id)})
		if err == nil {
			err = s.Check(o.t.Context())
			_ = s.Close() // Nothing was written.
			if err != nil && s.Garbled() == nil {
				return bits, values[min(i+3, len(values)):]
			}
		}
		refused = cmp.Or(refused, err)
		o.flip(id, bits)
	}
	fail(Named, "the check of %v names no damage in the batches of %v: %v", id, values, refused)
	return nil, nil
}

// rotHistory damages other batches at each of some members. With lose, a further member is lost.
func (o *operator) rotHistory(victims []process.ID, lose bool) {
	var values []string
	for range rotWrites {
		demand(Serves, o.write(o.hosts[victims[0]], rotBytes), "%v answers no write", victims[0])
		values = append(values, fmt.Sprintf("v%d", o.names))
		time.Sleep(linkDelay) // The storage flushes its index.
	}
	o.judge(true)
	bits, alone := map[process.ID][]bit{}, len(o.now.Members) == 1
	for _, id := range victims {
		o.stop(o.hosts[id])
	}
	for _, id := range victims {
		bits[id], values = o.rotBatch(id, values)
	}
	replaced := victims
	if others := without(o.now.Members, victims...); lose && len(o.now.Members) > 2 {
		o.suffer(Step{Do: Lose, P: others[0]})
		replaced = slices.Concat(others[:1], victims)
	}
	for _, id := range victims {
		o.start(o.hosts[id])
	}
	if alone { // The batch may be whole nowhere, so the operator restores the file.
		h := o.hosts[victims[0]]
		o.findDamage(h, bits[h.id])
		o.stop(h)
		o.flip(h.id, bits[h.id])
		o.start(h)
		return
	}
	for _, id := range replaced {
		for _, other := range o.those(without(o.now.Members, id), (*host).runs) {
			o.awaitService(o.hosts[other])
		}
		if h := o.hosts[id]; h.runs() {
			o.awaitService(h)
			o.findDamage(h, bits[id])
		}
		o.edit(Step{Do: Replace, P: id, Q: o.fresh()})
	}
}

// awaitService waits until a process is ready, and has answered a write.
func (o *operator) awaitService(h *host) {
	serves := func() error {
		o.look()
		if err := o.unready(h); err != nil {
			return err
		}
		return o.write(h, 0)
	}
	demand(Serves, persist(patience, heartbeat, serves), "after %v, %v does not serve", patience, h.id)
}

// findDamage reads the whole history of a process. The process must name the damaged file, and go on.
func (o *operator) findDamage(h *host, bits []bit) {
	n := h.program.Node()
	for l, next := n.Bounds(); l < next; l++ {
		_, err := n.Batches(l)
		if _, unreadable := errors.AsType[*node.UnreadableError](err); !unreadable {
			continue
		}
		time.Sleep(heartbeat)
		o.look()
		named := func(d node.Damage) bool {
			return slices.ContainsFunc(bits, func(b bit) bool { return b.path == d.File })
		}
		if !slices.ContainsFunc(h.status.Damaged, named) {
			fail(Named, "%v cannot read instance %d, and its status has %v", h.id, l, h.status.Damaged)
		}
		return
	}
	if first, _ := n.Bounds(); first == 1 || o.Subject == Broadcast { // A replica may skip to an image.
		fail(Named, "%v reports no damage, although it has %v", h.id, bits)
	}
}

// rotSnapshots damages all that some members have saved of their machines, and starts them before the others.
func (o *operator) rotSnapshots(victims []process.ID) {
	if o.Subject == Machine {
		o.truncate()
	} else {
		o.flood(true)
	}
	o.judge(true)
	bits, others := map[process.ID][]bit{}, without(o.staying(), victims...)
	for _, id := range o.staying() {
		o.stop(o.hosts[id])
	}
	for _, id := range victims {
		for _, path := range o.paths(id, "machine", ".image", "head") {
			bits[id] = append(bits[id], bit{path, len(o.readFile(id, path)) / 2})
		}
		o.flip(id, bits[id])
		o.start(o.hosts[id])
	}
	time.Sleep(glance)
	o.look()
	if len(o.those(victims, func(h *host) bool { return h.hasState })) == 0 {
		for _, id := range victims {
			h := o.hosts[id]
			s, _ := h.program.(statused).Status(o.t.Context()) // The look has judged an error.
			o.stop(h)
			if o.flip(id, bits[id]); len(others) > 0 { // The first flip fails if a file is gone.
				o.flip(id, bits[id])
			}
			if !o.Durable && len(bits[id]) > 0 && s.DamagedImage == "" {
				fail(Named, "%v has no state, and its status names none of %v", id, bits[id])
			}
			o.start(h)
		}
	}
	for _, id := range others {
		o.start(o.hosts[id])
	}
}

type statused interface {
	Status(ctx context.Context) (machine.Status, error)
}
