package sim

// MemoryMark is a Mark of runs on one-sided memory. Marks cannot grow, because programs use its length.
type MemoryMark uint8

// The marks of one-sided memory.
const (
	TornRead     MemoryMark = iota // A read met a write of which only a part had landed.
	StoreLate                      // A write landed after its permission was revoked.
	StoreRefused                   // Such a write was refused.
	memoryMarks
)

// String names what happened.
func (m MemoryMark) String() string {
	return [...]string{
		TornRead: "torn write read", StoreLate: "late store landed", StoreRefused: "late store refused",
	}[m]
}

// MemoryMarks counts how often each MemoryMark was made.
type MemoryMarks struct{ tally[MemoryMark] }

// Add adds the counts of o.
func (m *MemoryMarks) Add(o *MemoryMarks) { m.add(&o.tally) }

// MemoryMarks returns the counts so far. They are zero without World.Marks.
func (w *World) MemoryMarks() MemoryMarks { return w.memory }

func (w *World) markMemory(mark MemoryMark) {
	if w.Marks != nil {
		w.memory.make(mark)
	}
}

// sharedMemory is the medium of a variant whose shared disks are one-sided memory.
type sharedMemory struct{ sharedDisks }

func (m sharedMemory) demand(d *demands) {
	m.sharedDisks.demand(d)
	if d.waive(OthersFound); d.ofRegisters() {
		d.need(TornRead, StoreLate, StoreRefused)
	}
}
