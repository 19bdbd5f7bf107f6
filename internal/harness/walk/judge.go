package walk

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"paxon/node"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// able reports whether a process runs within reach, with the history that it needs.
func (h *host) able() bool {
	return h.runs() && h.status.LeftBehind == 0 && !h.isolated && !h.paused && !h.stalled && !h.unable()
}

// sound reports whether a process is able, or would be after a start.
func (h *host) sound() bool { return h.started && !h.gone && !h.missed }

// excused reports whether a process suffers a fault that lasts, or is left behind for good, as the manual
// says. A replica fetches an image instead.
func (o *operator) excused(h *host) bool {
	if h.isolated || h.paused || h.blocked || h.unable() || slices.Contains(o.cut, h.id) {
		return true
	}
	dropped := o.truncated || o.Retain && o.flooded
	return !h.able() && o.Subject == Broadcast && dropped && (h.wasDown || h.newcomer)
}

func (s *site) majority(ids []process.ID, quality func(*host) bool) bool {
	return 2*len(s.those(ids, quality)) > len(ids)
}

// staying are the members and the learners.
func (s *site) staying() []process.ID {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(s.now.Members, s.now.Learners))))
}

// owes reports whether a majority runs with its data. During a change that holds for the old members too.
// Either end of a cut link must be dispensable. During such a fault, a lost vote may not come back.
func (s *site) owes() bool {
	voteless := func(h *host) bool { return s.variant.forgets() && s.troubled() && !h.proven }
	short := func(members []process.ID) bool {
		return slices.ContainsFunc(append([]process.ID{0}, s.cut...), func(end process.ID) bool {
			return !s.quorum(members, func(h *host) bool { return h.able() && h.id != end && !voteless(h) })
		})
	}
	// With auxiliaries, a member that has been away may lack what only the absent ones have.
	abreast := func(h *host) bool { return h.able() && h.proven && !slices.Contains(s.cut, h.id) }
	members := s.now.Members
	if s.variant.demotes() && len(s.those(members, abreast)) == 0 &&
		(s.cut != nil || len(s.those(members, (*host).able)) < len(members)) {
		return false
	}
	// With shared disks, the ends of a cut link may be the only processes. OW15 alone judges their writes.
	uncut := func(h *host) bool { return h.able() && !slices.Contains(s.cut, h.id) }
	if len(s.those(s.staying(), uncut)) == 0 {
		return false
	}
	holders := s.those(s.staying(), func(h *host) bool { return h.able() && h.hasState && !h.blocked })
	return !slices.ContainsFunc(s.quorums, short) && len(holders) > 0
}

// ready reports whether some processes have all that they need to become the members.
func (s *site) ready(goal []process.ID) bool {
	absent := s.those(goal, func(h *host) bool { return !slices.Contains(s.now.Members, h.id) && !h.able() })
	return len(absent) == 0 && s.quorum(goal, (*host).able)
}

// quiet reports whether the cluster serves, and the operator knows all changes that may come.
func (s *site) quiet() bool { return s.served && s.lurks <= s.now.Epoch }

// steady is quiet without a change of members that is under way.
func (s *site) steady() bool { return s.quiet() && s.now.Target == nil }

// allServe reports whether the cluster is steady, and each process has served with its state.
func (s *site) allServe() bool {
	idle := func(h *host) bool { return !h.proven || !h.able() || !h.hasState }
	return s.steady() && len(s.those(s.staying(), idle)) == 0
}

func (o logRules) judge(must bool) { o.judgeReady(o.judgeService(must)) }

// judgeService is judge without the processes that need not serve. It returns those that have served.
func (o *operator) judgeService(must bool) []process.ID {
	o.served = false
	newcomers := o.those(o.staying(), func(h *host) bool { return h.runs() && !h.proven })
	wait := patience + o.Thin.Time(o.hauled*len(newcomers)) // All may copy from one process.
	for begun := time.Now(); ; time.Sleep(heartbeat) {
		o.look()
		owed := must || o.owes()
		if !owed && !o.quorum(o.now.Members, (*host).able) {
			return nil
		}
		property, err := Serves, o.probe()
		if err != nil && !owed {
			return nil
		}
		if o.look(); err == nil {
			property, err = o.outstanding(begun)
		}
		if err == nil {
			if !o.troubled() {
				o.settle()
				o.judgeBytes()
			}
			return o.serving()
		}
		if time.Since(begun) > wait {
			fail(property, "after %v, %v", wait, err)
		}
	}
}

// outstanding returns what a cluster that serves owes beyond that, or nil. A job must have worked since a
// time.
func (o *operator) outstanding(since time.Time) (Property, error) {
	if applied, _ := o.jobs.look(); o.Tended && o.Subject == Machine && applied.Before(since) {
		return Terms, errors.New("no command of a job is applied")
	}
	if o.troubled() {
		return "", nil
	}
	if err := o.unfinished(); err != nil {
		return Ends, err
	}
	if err := o.allReady(o.dueReady()); err != nil || !o.Tended {
		return Ready, err
	}
	return Voters, o.untended()
}

func (o logRules) serving() []process.ID {
	return o.those(o.staying(), func(h *host) bool { return h.runs() && !o.excused(h) })
}

func (o logRules) probe() error {
	ids := o.serving()
	if len(ids) == 0 {
		return errors.New("no member runs with its history")
	}
	for _, id := range ids {
		h := o.hosts[id]
		if err := o.write(h, 0); err != nil && !h.able() {
			return fmt.Errorf("%v is left behind: %w", id, err)
		} else if err != nil {
			return fmt.Errorf("%v answers no write: %w", id, err)
		}
		ctx, cancel := o.within(glance)
		v, err := h.program.read(ctx)
		if cancel(); err != nil {
			return fmt.Errorf("%v answers no read: %w", id, err)
		}
		o.compare(id.String(), v)
		if o.origin != nil && o.Subject == Broadcast {
			o.judgePositions(h, v)
		}
		h.proven = true
	}
	return nil
}

func (o *operator) compare(who string, v view) {
	demand(OneOrder, o.ledger.compare(who, v), "the orders differ")
	if v.truncated() && !o.Retain && !o.truncated {
		fail(OneOrder, "%s lacks the instances below %d, and nothing was truncated", who, v.first)
	}
}

// judgePositions reads as the readers of the old cluster do. The process has shown a view.
func (o *operator) judgePositions(h *host, v view) {
	n, backup := h.program.Node(), o.origin.content
	beyond := tob.Position{Instance: backup.first + register.Instance(len(backup.instances)), Offset: 1}
	if read, err := n.Cursor(beyond).Next(); err == nil {
		fail(OneOrder, "%v gives %d messages from %v on, beyond the backup", h.id, len(read), beyond)
	}
	for i, values := range backup.instances {
		in := backup.first + register.Instance(i)
		if len(values) == 0 || in+o.origin.gap < v.first {
			continue
		}
		at := tob.Position{Instance: o.origin.restores.Shown(in)}
		read, err := n.Cursor(at).Next()
		if first, _ := n.Bounds(); err != nil && (first > v.first || len(n.Damaged()) > 0 || n.Err() != nil) {
			return
		}
		if len(read) == 0 || read[0].Position != at || valueOf(read[0].Payload) != values[0] {
			fail(OneOrder, "%v does not give %s at its old position %v: %v", h.id, values[0], at, err)
		}
	}
}

// write tries three times, because two expiries in a row can be right. A full table forgets the old client,
// and refuses a new one of a process that had not delivered that instance.
func (o logRules) write(h *host, size int) (err error) {
	for range 3 {
		if err = o.writeOnce(h, o.newValue(), size); !errors.Is(err, node.ErrExpired) {
			break
		}
	}
	return err
}

func (o *operator) writeOnce(h *host, value string, size int) error {
	ctx, cancel := o.within(glance + o.passage(size))
	defer cancel()
	acknowledged := o.watchVotes(h)
	at, err := h.program.write(ctx, padded(value, size))
	if err == nil {
		acknowledged()
	}
	o.note(answer{receipt{at, value}, h.id, err})
	return err
}

// answer is the end of a write.
type answer struct {
	receipt
	by  process.ID
	err error
}

// note enters an answer into the ledger. Only a small table of clients or a restore may expire a client.
func (o *operator) note(a answer) {
	if a.err == nil {
		o.ledger.acknowledge(a.at, a.value)
		o.measure(o.hosts[a.by]) // The answer may precede the call of DeliverBatch.
		o.ledger.mark(o.witness.undelivered())
	}
	if errors.Is(a.err, node.ErrNotSent) {
		o.ledger.unsent = append(o.ledger.unsent, a.value)
	}
	if errors.Is(a.err, node.ErrExpired) && !o.fewClients && o.origin == nil {
		fail(Serves, "%v expires a client, and the table has room for all", a.by)
	}
}

// unfinished returns what a cluster that serves has still to do by itself, or nil.
func (o *operator) unfinished() error {
	early := func(h *host) bool {
		return h.able() && (h.status.NextBatch < o.now.From || h.status.Configuration.Epoch < o.now.Epoch)
	}
	before := o.those(o.now.Members, early)
	down := without(o.now.Members, o.those(o.now.Members, (*host).runs)...)
	if o.awaitsNewcomer() { // A member that awaits its successor keeps its role.
		down = o.those(down, func(h *host) bool { return slices.Contains(o.now.Target, h.id) })
	}
	switch c := o.now; {
	case len(before) > 0:
		return fmt.Errorf("epoch %d is not in force at %v", c.Epoch, before)
	case len(c.Auxiliaries) > 0 && len(down) > 0:
		return fmt.Errorf("%v are down, and not demoted", down)
	case len(c.Leaving) > 0:
		return fmt.Errorf("%v have not retired", c.Leaving)
	case c.Target != nil && o.ready(c.Target):
		return fmt.Errorf("%v have not become the members", c.Target)
	}
	for _, id := range o.those(o.now.Retired, (*host).runs) {
		for _, p := range o.hosts[id].status.Peers {
			peer := o.hosts[p.ID]
			if peer.able() && slices.Contains(o.now.Members, p.ID) && o.hosts[id].file[p.ID] == peer.address {
				return fmt.Errorf("%v is retired and can reach %v, and has not stopped", id, p.ID)
			}
		}
	}
	return nil
}

// awaitsNewcomer reports whether the target awaits a process that is new to the cluster. A demoted member is
// not new.
func (s *site) awaitsNewcomer() bool {
	isNew := func(h *host) bool { return h.newcomer || h.unmet }
	return len(s.those(s.now.Joiners(), isNew)) > 0
}

// settle notes what follows from a cluster that serves, and has nothing to do.
func (o *operator) settle() {
	o.served, o.quorums = true, [][]process.ID{o.now.Members}
	if o.steady() {
		o.wanted = len(o.now.Members)
	}
	for _, h := range o.all() {
		if h.runs() && slices.Contains(o.staying(), h.id) {
			h.faded = time.Time{}
		}
		if h.runs() && !h.able() && !h.wasDown && !h.newcomer {
			fail(Serves, "%v is left behind, and was never down", h.id)
		}
		h.missed = h.missed && !h.proven
		if !o.quiet() || slices.Contains(slices.Concat(o.now.Retired, o.now.Auxiliaries), h.id) {
			continue
		}
		switch goal := slices.Contains(o.now.Goal(), h.id); {
		case goal:
			h.dismissed, h.successors = false, nil
		case slices.Contains(o.now.Learners, h.id):
			h.dismissed, h.successors, h.newcomer = false, nil, false
		case !slices.Contains(o.now.Members, h.id): // The command that was to add it has had no effect.
			o.crash(o.cluster.Kill, h.id)
			h.gone = true
		}
	}
}

func (o logRules) heal() {
	o.mend()
	o.look()
	for _, h := range o.all() {
		if h.started && !h.gone && !h.runs() {
			o.start(h)
		}
	}
	o.judge(true)
}
