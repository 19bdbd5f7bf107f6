package flawed

import (
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// ofHost are plain Paxos with registers that expect more of their host than a real process gives.
func ofHost() []Composition {
	panics := []string{sim.NoPanic}
	return []Composition{{
		Flaw: flaw("vote-not-put", "an acceptor writes its vote into a stored slice, and skips the Put",
			"", safety()),
		Variant: voteNotPut(), Seeds: 100,
	}, {
		Flaw: flaw("time-stored", "an acceptor waits for a time by the clock of an earlier incarnation",
			"", []string{sim.Termination}),
		Variant: timeStored(), Seeds: 100,
	}, {
		Flaw:    flaw("stored-late", "an acceptor reads its disk when the first message comes", "", panics),
		Variant: storedLate(), Seeds: 1,
	}, {
		Flaw:    flaw("record-unlisted", "an acceptor stores a type that no codec knows", "", panics),
		Variant: recordUnlisted(), Seeds: 1,
	}, {
		Flaw:    flaw("message-changed", "a process changes a slice that it has sent", "", panics),
		Variant: messageChanged(), Seeds: 1,
	}}
}

// tally is the message of an annex.
type tally struct{ Counts []int }

// annex is a part that lends its links and spaces to the registers.
type annex struct {
	net   process.Net[tally]
	store process.Store
}

func (*annex) Receive(process.ID, tally) bool { return true }
func (*annex) Restarted(process.ID)           {}

// withAnnex is plain Paxos with an annex, which has a space for each record.
func withAnnex(records ...process.Record) seasons.Variant {
	v := seasons.Paxos()
	v.Own = []seasons.Own{seasons.OwnPart[tally]{
		Name: "annex", Messages: []tally{{}}, Records: records,
		New: func(h seasons.Host, net retransmit.Net[tally]) seasons.Receiver[tally] {
			a := seasons.Meet[annex](h)
			a.net, a.store = net, h.Store
			return a
		},
	}}
	return v
}

// onDisk gives a variant the plain registers on another disk.
func onDisk(v seasons.Variant, disk func(h seasons.Host) process.Disk[register.Copy]) seasons.Variant {
	v.Registers = func(h seasons.Host, net registerNet, c register.Config) register.Array {
		return register.New(net, disk(h), c)
	}
	return v
}

// page is a record with one copy, in a slice.
type page struct{ Copies []register.Copy }

// pagedDisk stores each copy in a page.
type pagedDisk struct{ process.Disk[page] }

func (d pagedDisk) Put(key uint64, c register.Copy, done func()) {
	d.Disk.Put(key, page{[]register.Copy{c}}, done)
}

func (d pagedDisk) Stored(yield func(uint64, register.Copy) bool) {
	d.Disk.Stored(func(key uint64, p page) bool { return yield(key, p.Copies[0]) })
}

func recordUnlisted() seasons.Variant {
	return onDisk(seasons.Paxos(), func(h seasons.Host) process.Disk[register.Copy] {
		return pagedDisk{seasons.CopiesOf[page](h)}
	})
}

func voteNotPut() seasons.Variant {
	return onDisk(withAnnex(page{}, barrier{}), func(h seasons.Host) process.Disk[register.Copy] {
		store := seasons.Meet[annex](h).store
		return inPlaceDisk{
			pagedDisk: pagedDisk{process.DiskOf[page](store, 0)},
			barriers:  process.DiskOf[barrier](store, 1),
			pages:     map[uint64]page{},
		}
	})
}

// barrier is a record that is put only to wait for the earlier ones.
type barrier struct{}

// inPlaceDisk puts a page only if its promise changes. Otherwise it writes to the page that it has put.
type inPlaceDisk struct {
	pagedDisk
	barriers process.Disk[barrier]
	pages    map[uint64]page
}

func (d inPlaceDisk) Put(key uint64, c register.Copy, done func()) {
	if p, put := d.pages[key]; put && p.Copies[0].Read == c.Read {
		p.Copies[0] = c
		d.barriers.Put(0, barrier{}, done)
		return
	}
	d.pages[key] = page{[]register.Copy{c}}
	d.Disk.Put(key, d.pages[key], done)
}

// quietTime is a record with the time before which an acceptor must not answer, as after a lease.
type quietTime struct{ Until time.Duration }

func timeStored() seasons.Variant {
	return onRegisters(withAnnex(quietTime{}), func(
		h seasons.Host, r register.Array, _ registerNet,
	) register.Array {
		clock, tells := h.Clock.(process.Monotonic)
		if !tells {
			return r
		}
		a := quietAcceptor{Array: r, clock: clock}
		disk := process.DiskOf[quietTime](seasons.Meet[annex](h).store, 0)
		for _, stored := range disk.Stored {
			a.until = stored.Until
		}
		disk.Put(0, quietTime{max(a.until, clock.Now())}, nil)
		return a
	})
}

// quietAcceptor drops all messages before a time.
type quietAcceptor struct {
	register.Array
	clock process.Monotonic
	until time.Duration
}

func (a quietAcceptor) Receive(from process.ID, m register.Message) bool {
	return a.clock.Now() < a.until || a.Array.Receive(from, m)
}

func storedLate() seasons.Variant {
	return onRegisters(seasons.Paxos(), func(h seasons.Host, r register.Array, _ registerNet) register.Array {
		return &lazyAcceptor{Array: r, disk: seasons.CopiesOf[register.Copy](h)}
	})
}

// lazyAcceptor looks for its highest stored instance when the first message comes.
type lazyAcceptor struct {
	register.Array
	disk    process.Disk[register.Copy]
	looked  bool
	highest uint64
}

func (a *lazyAcceptor) Receive(from process.ID, m register.Message) bool {
	if !a.looked {
		a.looked = true
		for key := range a.disk.Stored {
			a.highest = key
		}
	}
	return a.Array.Receive(from, m)
}

func messageChanged() seasons.Variant {
	return onRegisters(withAnnex(), func(h seasons.Host, r register.Array, _ registerNet) register.Array {
		net := seasons.Meet[annex](h).net
		h.Clock.After(h.Options.Omega.Timeout, func() {
			sent := []int{0}
			for _, p := range net.All() {
				net.Send(p, tally{sent})
				sent[0]++
			}
		})
		return r
	})
}
