package walk

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

// The properties of slow fsyncs.
const (
	Prompt Property = "OW21 Prompt"
	Awake  Property = "OW22 Awake"
)

const (
	// usualFsyncs is the bound of OW21 for the default.
	usualFsyncs = 6
	// variantFsyncs is that for other variants, which may store in several phases of each instance.
	variantFsyncs = 2 * usualFsyncs
	// registersFsyncs is that for Registers. Each of two phases may wait for a running fsync and for its own.
	// A garbage collection restarts the operations in flight, so a write may need two such attempts.
	// The last fsync is a margin for the delays of the links.
	registersFsyncs = 2*attemptFsyncs + 1
	attemptFsyncs   = 4
	// Each client sends settlingWrites while the cluster settles, and then judgedWrites.
	settlingWrites, judgedWrites = 2, 6
	// degradeStream separates these draws from the others of a seed.
	degradeStream = 3
)

// degradeWords describes a Degrade, and is empty for another step.
func (s Step) degradeWords() string {
	if s.Do != Degrade {
		return ""
	}
	disks := "each disk"
	if s.P != 0 {
		disks = "the disk of " + s.P.String()
	}
	words := fmt.Sprintf("clients write while one in %d fsyncs of %s takes %v", s.N, disks, s.Fsync)
	if s.Q != 0 {
		words += fmt.Sprintf("; kill -9 %v before, and start it afterwards", s.Q)
	}
	return words
}

// degrade draws a Degrade. Most times exceed the time-out of a heartbeat, and none counts as a hang.
func (d *drawer) degrade(o *operator) Step {
	s, serving := Step{Do: Degrade}, o.serving()
	s.P = pick(d, 0, pick(d, serving...))
	other := pick(d, without(serving, s.P)...)
	s.Q = pick(d, 0, other, other, other) // Many clusters can spare no process.
	s.N = pick(d, 1, 1, 2, 10)
	s.Fsync = time.Duration(pick(d, 500, 1000, 2000, 2500, 2500)) * time.Millisecond
	if !o.can(s) {
		s.Q = 0 // The quorum may need each process.
	}
	return s
}

// canDegrade reports whether the cluster serves, also without Q, and nothing else delays a write.
func (o *operator) canDegrade(s Step) bool {
	hindered := o.throttled || o.Thin > 0 || o.troubled()
	// A small table of clients may expire a write that waits.
	if !o.steady() || hindered || o.fewClients {
		return false
	}
	if s.Q == 0 {
		return len(o.serving()) > 0
	}
	stays := func(h *host) bool { return h.able() && h.id != s.Q }
	return slices.Contains(o.serving(), s.Q) && o.quorum(o.now.Members, stays) && o.otherHolds(o.hosts[s.Q])
}

// degrade makes the fsyncs slow while each process that serves has a client. It judges OW21 and OW22.
func (o *operator) degrade(s Step) {
	if s.Q != 0 {
		o.crash(o.cluster.Kill, s.Q)
	}
	fsyncs := variantFsyncs
	if o.Subject == Registers {
		fsyncs = registersFsyncs
	} else if o.isDefault() {
		fsyncs = usualFsyncs
	}
	serving := o.serving()
	o.delayFsyncs(s, s.Fsync)
	blocked := o.beside(serving, heartbeat, o.loopWatcher(s.Fsync), func() {
		late := o.writeAll(serving, settlingWrites, patience)
		if late == nil {
			late = o.writeAll(serving, judgedWrites, time.Duration(fsyncs)*s.Fsync)
		}
		demand(Prompt, late, "with fsyncs of %v", s.Fsync)
	})
	demand(Awake, blocked, "with fsyncs of %v", s.Fsync)
	o.delayFsyncs(s, 0)
	time.Sleep(s.Fsync) // The last slow fsyncs end.
	o.noteSent()
	if s.Q != 0 {
		o.start(o.hosts[s.Q])
	}
}

func (o *operator) delayFsyncs(s Step, by time.Duration) {
	for _, id := range o.cluster.Processes() {
		if s.P == 0 || s.P == id {
			o.cluster.DelayFsyncs(id, by, s.N)
		}
	}
}

// writeAll sends so many short writes at each of some processes, one after the other. Each has a bound.
func (o *operator) writeAll(at []process.ID, writes int, bound time.Duration) error {
	return atOnce(o.seenByClients(at), func(_ int, h *host) error {
		for range writes {
			time.Sleep(heartbeat)
			ctx, cancel := o.within(bound)
			err := o.send(ctx, h, h.id.String(), 0)
			cancel()
			if err != nil {
				return fmt.Errorf("%v answers no write in %v: %w", h.id, bound, err)
			}
		}
		return nil
	})()
}

// loopWatcher returns a command that asks an event loop for the status. A free loop answers in no virtual
// time. The command fails once a loop has let it wait for longer than one fsync in all.
func (o *operator) loopWatcher(fsync time.Duration) func(*host) error {
	var waited [lastID + 1]time.Duration
	return func(h *host) (err error) {
		ctx, cancel := o.within(patience)
		defer cancel()
		begun := time.Now()
		if a, is := h.program.(acceptor); is {
			_, err = a.Status(ctx)
		} else {
			_, err = h.program.Node().Status(ctx)
		}
		if err != nil {
			return fmt.Errorf("%v tells no status: %w", h.id, err)
		}
		waited[h.id] += time.Since(begun)
		if waited[h.id] > fsync {
			return fmt.Errorf("the event loop of %v has waited for %v: expected one fsync at most",
				h.id, waited[h.id])
		}
		return nil
	}
}
