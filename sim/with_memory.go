package sim

import (
	"fmt"
	"hash/crc32"

	"paxon/process"
	"paxon/register"
)

// A simulated region is large enough that no run fills it. Only pages that were written exist.
const (
	regionSize = 64 << 20
	pageSize   = 512
)

// region is the one-sided memory of a shared disk. It fails with that disk, and has its latency.
type region struct {
	pages      map[uint64]*[pageSize]byte
	permission uint64
	// refused has for each process the highest epoch in which the region has refused a write of it.
	refused map[process.ID]uint64
	// torn has the writes of which one piece has landed, as offset and length.
	torn map[[2]uint64]bool
}

// Memory gives the disks as one-sided memory to the present incarnation of a process.
//
// A read or a write of more than a word happens in two pieces, in either order. So reads meet torn writes,
// and a crash may leave one. The driver decides whether a late write lands, as in shared memory, or is
// refused, as by a card.
func (d *Disks) Memory(h *Host) process.Memory { return hostMemory{hostDisks{d, h}} }

type hostMemory struct{ disks hostDisks }

func (m hostMemory) Regions() int { return m.disks.count }
func (m hostMemory) Size() uint64 { return regionSize }

func (m hostMemory) at(number int) *region {
	s := m.disks.at(number)
	if s.region == nil {
		s.region = &region{
			pages: map[uint64]*[pageSize]byte{}, refused: map[process.ID]uint64{}, torn: map[[2]uint64]bool{},
		}
	}
	return s.region
}

func (m hostMemory) Read(number int, offset uint64, into []byte, done func()) {
	r, w := m.at(number), m.disks.world
	all := pieces(offset, into, uint32(w.now))
	for i, p := range all {
		m.disks.ask(number, &diskOperation{done: func([]process.Block[register.Copy]) {
			if r.move(p, false); w.Marks != nil && r.tears(p) {
				w.markMemory(TornRead)
			}
			if i == len(all)-1 {
				done()
			}
		}})
	}
}

func (m hostMemory) Write(number int, offset uint64, data []byte, epoch uint64, done func(uint64)) {
	r, w, self := m.at(number), m.disks.world, m.disks.host.id
	written := m.trace(number, func() string { return fmt.Sprintf("%d bytes at %d", len(data), offset) })
	all, whole := pieces(offset, data, crc32.ChecksumIEEE(data)), [2]uint64{offset, uint64(len(data))}
	for i, p := range all {
		last := i == len(all)-1
		o := &diskOperation{done: func([]process.Block[register.Copy]) {
			if last {
				if written(); done != nil {
					done(r.permission)
				}
			}
		}}
		o.change = func() {
			if epoch != 0 && epoch < r.permission {
				if epoch <= r.refused[self] || w.driver.Survives(self, 1) == 0 {
					r.refused[self] = max(r.refused[self], epoch)
					w.markMemory(StoreRefused)
					return
				}
				w.markMemory(StoreLate)
			}
			if r.move(p, true); last {
				delete(r.torn, whole)
			} else {
				r.torn[whole] = true
			}
		}
		m.disks.ask(number, o)
	}
}

func (m hostMemory) Revoke(number int, epoch uint64, done func(uint64)) {
	r, written := m.at(number), m.trace(number, func() string { return fmt.Sprintf("revoke(%#x)", epoch) })
	m.disks.ask(number, &diskOperation{
		change: func() { r.permission = max(r.permission, epoch) },
		done: func([]process.Block[register.Copy]) {
			written()
			done(r.permission)
		},
	})
}

// trace notes that a write begins. The result notes its end.
func (m hostMemory) trace(number int, text func() string) (written func()) {
	w := m.disks.world
	w.messages++
	e := TraceEvent{Event: "write", Process: m.disks.host.id, Message: w.messages, Disk: number + 1}
	if w.Trace != nil {
		e.Text = text()
		w.Trace.Event(w.now, e)
	}
	return func() {
		e.Event, e.Text = "written", ""
		w.Trace.Event(w.now, e)
	}
}

// piece is a part of an operation that happens at once.
type piece struct {
	offset uint64
	bytes  []byte
}

// pieces cuts an operation in two. The lot picks the place and the order.
func pieces(offset uint64, b []byte, lot uint32) []piece {
	if offset%8 != 0 || len(b)%8 != 0 || offset+uint64(len(b)) > regionSize {
		panic(fmt.Sprintf("sim: %d bytes at offset %d: expected whole words of the region", len(b), offset))
	}
	if len(b) <= 8 {
		return []piece{{offset, b}}
	}
	cut := 1 + int(lot>>1)%(len(b)-1)
	front, back := piece{offset, b[:cut]}, piece{offset + uint64(cut), b[cut:]}
	if lot%2 == 0 {
		return []piece{front, back}
	}
	return []piece{back, front}
}

// move copies a piece into the region, or out of it.
func (r *region) move(p piece, writing bool) {
	for offset, b := p.offset, p.bytes; len(b) > 0; {
		page, within := r.pages[offset/pageSize], offset%pageSize
		n := min(uint64(len(b)), pageSize-within)
		switch {
		case writing && page == nil:
			page = new([pageSize]byte)
			r.pages[offset/pageSize] = page
			fallthrough
		case writing:
			copy(page[within:], b[:n])
		case page == nil:
			clear(b[:n])
		default:
			copy(b[:n], page[within:])
		}
		offset, b = offset+n, b[n:]
	}
}

// tears reports whether a piece overlaps a torn write.
func (r *region) tears(p piece) bool {
	for t := range r.torn {
		if t[0] < p.offset+uint64(len(p.bytes)) && p.offset < t[0]+t[1] {
			return true
		}
	}
	return false
}
