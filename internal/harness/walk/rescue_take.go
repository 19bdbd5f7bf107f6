package walk

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/machine"
	"paxon/node"
	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// observe lets the witness see the deliveries of a start.
func (o *operator) observe(c *node.Config) {
	id, w := c.Process, o.witness
	w.start(id)
	if !o.variant.Roles.Learns(id) {
		return
	}
	c.DeliverBatch = func(in register.Instance, batch tob.Scanner) { w.deliver(id, in, messagesOf(batch)) }
}

// measure tells the witness where the history of a process ends, if the process runs.
func (o *operator) measure(h *host) {
	if h.runs() {
		_, next := h.program.Node().Bounds()
		o.witness.reach(h.id, next)
	}
}

// watchVotes precedes a new write at a process. The caller calls the result if the write is acknowledged.
// Each member without which no quorum runs has then made a vote durable, after all its present deliveries.
func (o *operator) watchVotes(at *host) (acknowledged func()) {
	members := o.now
	before := map[process.ID]register.Instance{}
	for _, id := range o.those(members.Members, (*host).runs) {
		if !o.quorum(members.Members, func(h *host) bool { return h.runs() && h.id != id }) {
			before[id] = o.witness.reached(id)
		}
	}
	inForce := o.witness.reached(at.id) >= members.From
	if !o.isDefault() || !inForce || len(before) == 0 {
		return func() {}
	}
	return func() {
		status, err := at.program.Node().Status(o.t.Context())
		if err != nil || status.Configuration.Epoch != members.Epoch {
			return // Other members may have decided the write.
		}
		for id, next := range before {
			o.witness.vote(id, next)
		}
	}
}

func (s Setting) isDefault() bool { return s.Variant == "" || s.Variant == catalog.Default }

// inspect judges OW24 for processes that have crashed at once. It returns those that have a history.
func (o *operator) inspect(ids []process.ID, debts map[process.ID]debt) (survivors []remains) {
	for _, id := range ids {
		r, err := o.examine(o.hosts[id], debts[id])
		demand(Rescues, err, "after a crash")
		if r != nil {
			survivors = append(survivors, *r)
		}
	}
	if len(survivors) == 0 {
		return nil
	}
	demand(Rescues, o.witness.judgeChoice(choose(survivors), survivors), "after a crash")
	return survivors
}

// examine reads a crashed directory as the offline commands do, and judges it. The result is nil if the
// directory rightly gives no backup.
func (o *operator) examine(h *host, owes debt) (*remains, error) {
	ctx := o.t.Context()
	s, err := node.OpenSurvivor(h.id.String(), storage.Options{FS: o.cluster.Files(h.id)})
	if err != nil {
		return nil, fmt.Errorf("the directory of %v does not open: %w", h.id, err)
	}
	defer s.Close() //nolint:errcheck // Nothing is written.
	snapshots := machine.CheckSnapshots(ctx, s)
	if h.namesDiscardedState(snapshots) {
		snapshots = nil
	}
	err = errors.Join(s.Check(ctx), snapshots)
	if h.namesDamage(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("the check refuses the directory of %v: %w", h.id, err)
	}
	r := &remains{id: h.id, owes: owes, decided: s.Decided}
	r.batches, err = batchesOf(s)
	if !o.variant.Roles.Keeps(h.id) {
		if err == nil {
			return nil, fmt.Errorf("%v keeps no history, and its directory does not say so", h.id)
		}
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("the directory of %v gives no batches: %w", h.id, err)
	}
	if err := o.witness.judge(*r); err != nil || o.Durable {
		return r, err
	}
	r.backup, err = o.subject.salvage(ctx, s)
	if err != nil && !h.hasState { // It was waiting for a snapshot.
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("the directory of %v gives no backup: %w", h.id, err)
	}
	return r, o.ledger.judgeBackup(h.id, r.backup.content, max(owes.aged, owes.voted, r.decided))
}

// namesDamage reports whether an error names a file in which the operator has flipped a bit.
func (h *host) namesDamage(err error) bool {
	named := func(b bit) bool { return strings.Contains(err.Error(), b.path) }
	return err != nil && slices.ContainsFunc(h.flipped, named)
}

// namesDiscardedState reports whether an error names the snapshot that the operator has deleted. The check
// cannot tell that from a loss.
func (h *host) namesDiscardedState(err error) bool {
	return err != nil && h.emptied && strings.Contains(err.Error(), "has no snapshot for the history")
}

func batchesOf(s *node.Survivor) (view, error) {
	v := view{first: s.First, moved: s.Restores.Moved()}
	for batch, err := range s.Batches(s.First) {
		if err != nil {
			return v, err
		}
		v.instances = append(v.instances, messagesOf(tob.Scan(batch)))
	}
	return v, nil
}

// canSalvage is can for a Salvage.
func (o *operator) canSalvage(s Step) bool {
	runs := func(id process.ID) bool { return o.hosts[id] != nil && o.hosts[id].runs() }
	if !runs(s.P) || s.Q != 0 && (s.Q == s.P || !runs(s.Q)) {
		return false
	}
	if !s.Deposed {
		return true
	}
	leader, _ := o.chiefs()
	others := func(h *host) bool { return h.id != s.P && h.proven && h.able() }
	calm := o.steady() && !o.troubled()
	return s.P == leader && calm && o.quorum(o.now.Members, others)
}

// salvage crashes the survivors, and keeps the backup that the manual chooses.
func (o *operator) salvage(s Step) {
	writer := o.hosts[s.P]
	if s.Deposed {
		defer o.mend()
		defer o.strand(writer)()
		writer = o.taker(s.Q)
	}
	for range s.N {
		if writer == nil || o.write(writer, 0) != nil {
			break // The judge tries again.
		}
	}
	time.Sleep(s.Away)
	how := o.cluster.Kill
	if s.Unplugged {
		how = o.cluster.PowerFailure
	}
	survivors := o.crash(how, without([]process.ID{s.P, s.Q}, 0)...)
	if o.Durable {
		survivors = o.backUpAlone(survivors)
	}
	if len(survivors) > 0 {
		o.backup = choose(survivors).backup
	}
}

// strand cuts a leader off, and lets it vote for a full window of writes. The result ends their clients.
func (o *operator) strand(leader *host) (end func()) {
	o.tend(Step{Do: Partition, P: leader.id})
	ctx, cancel := o.within(patience)
	write := concurrentWrite(leader.program)
	await := atOnce(slices.Repeat([]process.ID{leader.id}, window), func(i int, id process.ID) error {
		time.Sleep(time.Duration(i) * linkDelay) // Each write gets an instance of its own.
		return o.record(ctx, id, write, 0)
	})
	time.Sleep(window * linkDelay)
	return func() {
		cancel()
		_ = await() // Most writes fail, but shared disks decide without the links.
		o.noteSent()
	}
}

// backUpAlone takes the backups of Durable replicas as the manual says: each starts, and reaches no peer.
// A start uses no votes, so these owe only what they have delivered before their last second.
func (o *operator) backUpAlone(crashed []remains) (survivors []remains) {
	for _, r := range crashed {
		h := o.hosts[r.id]
		if !h.hasState {
			continue
		}
		var err error
		r.backup, err = o.startAndBackUp(h)
		demand(Rescues, err, "%v starts alone, and gives no backup", h.id)
		demand(Rescues, o.ledger.judgeBackup(h.id, r.backup.content, r.owes.aged), "after a start alone")
		survivors = append(survivors, r)
	}
	return survivors
}

func (o *operator) startAndBackUp(h *host) (*saved, error) {
	o.cluster.Isolate(h.id)
	defer o.mend()
	if err := o.cluster.TryStart(h.id); err != nil {
		return nil, err
	}
	defer o.stop(h)
	ctx, cancel := o.within(patience)
	defer cancel()
	r, _ := h.program.(*replica)
	return r.staleBackup(ctx)
}
