package replica

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/internal/harness/fake"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// working is p1 of four processes, with a worker that notes its tasks and ends none by itself. The history
// has the instances from 5 to below 8. All are applied, and the newest image is that of 5.
type working struct {
	standing
	part    *Part
	net     *fake.Net[Message]
	clock   *fake.Clock
	images  []state.Base
	tasks   []string
	done    func()     // Of the last snapshot.
	fetched func(bool) // Of the last fetch of a proven image.
	pruned  []string
	started bool
	trail   state.Trail
}

// idleParts is a consensus that decides nothing, and an election that p4 has won.
type idleParts struct{ consensus.Array }

func (idleParts) Forget(register.Instance)   {}
func (idleParts) Settle(register.Instance)   {}
func (idleParts) Leader() (process.ID, bool) { return 4, true }

// newWorking has a time-out of 3 intervals and a silence of 4. Last is the batch of instance 7.
func newWorking(last register.Value) *working {
	limits, disk := seasons.DefaultOptions().Limits, fake.NewDisk[tob.Checkpoint]()
	table := tob.NewClients(limits, false, tob.Checkpoint{Next: 7})
	table.Deliver(last)
	disk.Durable[0] = table.Checkpoint()
	history := fake.NewHistory()
	history.First, history.Batches = 5, []register.Value{nil, nil, last}
	w := &working{net: fake.NewNet[Message](1, 4), clock: &fake.Clock{}, images: []state.Base{{Next: 5}}}
	w.progress.Next = 8
	w.part = &Part{net: w.net, clock: w.clock, interval: time.Second, timeout: 3, tob: tob.New(tob.Parts{
		Net: retransmit.For[tob.Message](fake.NewLinks(1, 4).Links), Incarnation: 1, Limits: limits,
		Consensus: idleParts{}, Leader: idleParts{}, History: history, Disk: disk,
		Deliver: func(register.Instance, register.Value) {},
	})}
	w.part.enrol()
	config := Config{ImageBytes: 100, RetainBytes: 1 << 20, Silence: 3 * time.Second}
	w.part.Start(config, w, func() { w.started = true })
	w.pruned = nil
	w.net.Take()
	return w
}

func newWaryWorking() *working {
	w := newWorking(nil)
	w.part.byzantine = &byzantine{notary: w, liars: 1, certified: 1}
	return w
}

func (w *working) note(task ...any)     { w.tasks = append(w.tasks, fmt.Sprint(task...)) }
func (w *working) Images() []state.Base { return slices.Clone(w.images) }
func (*working) Fetched() int64         { return 0 }
func (w *working) Sync(func())          { w.note("sync") }
func (w *working) Pass(func())          { w.note("pass") }

func (w *working) Restore(state.Base, func())                    { w.note("restore") }
func (w *working) Fetch(process.ID, state.Base, func(bool))      { w.note("fetch") }
func (w *working) Prove(b state.Base, _ func(state.Proof, bool)) { w.note("prove ", uint64(b.Next)) }

func (w *working) Newest() (b state.Base) {
	if len(w.images) > 0 {
		b = w.images[len(w.images)-1]
	}
	return b
}

func (w *working) Snapshot(done func()) {
	w.note("snapshot")
	w.done = done
}

func (w *working) FetchProven(_ process.ID, _ state.Proof, round int, done func(bool)) {
	w.rounds, w.fetched = append(w.rounds, round), done
}

func (w *working) Prune(below register.Instance, keep []state.Base, done func()) {
	w.pruned = append(w.pruned, fmt.Sprintf("below %d, except %d", below, len(keep)))
	done()
}

func (w *working) Look(see func(*state.Trail)) {
	w.trail.Progress = w.progress
	see(&w.trail)
}

// written ends a snapshot with an image of all that is applied.
func (w *working) written() {
	w.images = append(w.images, state.Base{Next: w.progress.Next})
	w.done()
}

// take returns the tasks since the last call.
func (w *working) take() (tasks []string) {
	tasks, w.tasks = w.tasks, nil
	return tasks
}

func (w *working) tick() { w.clock.Advance(time.Second) }

// hear takes one report from several peers.
func (w *working) hear(r Report, from ...process.ID) {
	for _, id := range from {
		w.part.Receive(id, r)
	}
}

// receivers are those of the messages of one type, among all messages since the last call.
func receivers[M Message](w *working) (all []process.ID) {
	for _, s := range w.net.Take() {
		if _, is := s.Message.(M); is {
			all = append(all, s.To)
		}
	}
	return all
}

func TestAPartStartsOnceTheBroadcastHasReachedTheImage(t *testing.T) {
	w := newWorking(nil)
	w.images, w.started = []state.Base{{Next: 8}}, false
	w.part.Start(w.part.config, w, func() { w.started = true })
	require.True(t, w.started)
	w.part.tob.Wary = &tob.Wary{}
	require.Panics(t, func() { w.part.Start(w.part.config, w, nil) })
}

func TestOnlyAStrangerThatIsAheadBecomesAPeer(t *testing.T) {
	w := newWorking(nil)
	w.hear(Report{Next: 8}, 5)
	w.hear(Report{Next: 9}, 6)
	w.tick()
	require.Equal(t, []process.ID{2, 3, 4, 6}, receivers[Report](w))
}

func TestAReplicaLagsOnlyBehindAPeerThatCanLendTheImageThatItNeeds(t *testing.T) {
	w := newWorking(nil)
	w.hear(Report{First: 5, Next: 20, Applied: 20}, 2)
	require.False(t, w.part.lags(2), "it can pull")
	w.hear(Report{First: 9, Next: 20, Applied: 20}, 2)
	w.hear(Report{First: 1, Next: 8, Applied: 8}, 3)
	require.Equal(t, []bool{true, false, false}, []bool{w.part.lags(2), w.part.lags(3), w.part.lags(9)})
}

func TestAPeerLendsUntilItIsSilentOrStuck(t *testing.T) {
	w := newWorking(nil)
	lends := func() bool { return w.part.lends(w.part.peer(2), 9) }
	stuck := Report{First: 1, Next: 20, Applied: 9}
	for _, relief := range []Report{{First: 1, Next: 9, Applied: 9}, {First: 1, Next: 20, Applied: 10}} {
		for range 4 {
			w.hear(stuck, 2)
			require.True(t, lends())
			w.tick()
		}
		require.False(t, lends())
		w.hear(relief, 2)
	}
	for range 3 {
		require.True(t, lends())
		w.tick()
	}
	require.False(t, lends())
}

func TestAReplicaAsksTheNextPeerAfterARefusal(t *testing.T) {
	w := newWorking(nil)
	for _, source := range []process.ID{2, 3, 4, 2} {
		w.hear(Report{First: 9, Next: 20, Applied: 20}, 2, 3, 4)
		w.tick()
		require.Equal(t, []process.ID{source}, receivers[Want](w))
		w.part.Receive(source, Base{})
	}
}

func TestAReplicaFetchesOneImageAndOnlyOneThatItNeeds(t *testing.T) {
	w := newWorking(nil)
	offer := func(next register.Instance) []string {
		w.part.Receive(2, Base{state.Base{Next: next}})
		return w.take()
	}
	require.Empty(t, offer(9), "it needs none")
	w.hear(Report{First: 9, Next: 20, Applied: 20}, 2)
	require.Empty(t, offer(8))
	w.images[0].Next = 9
	require.Empty(t, offer(9), "it has that one")
	w.images[0].Next = 5
	require.Equal(t, []string{"fetch"}, offer(9))
	require.Empty(t, offer(9))
}

func TestARestoreNeedsAnImageWithinTheHistoryAndWaitsForASync(t *testing.T) {
	w := newWorking(nil)
	w.progress.Next, w.images[0].Next = 1, 4
	w.tick()
	w.images[0].Next, w.part.syncing = 5, true
	w.tick()
	require.Empty(t, w.take())
	w.part.syncing = false
	w.tick()
	require.Equal(t, []string{"restore"}, w.take())
}

func TestAnImageIsDueEveryImageBytes(t *testing.T) {
	w := newWorking(nil)
	for i := range int64(2) {
		w.progress.Next, w.progress.Bytes = register.Instance(6+i), 100*i+99
		w.tick()
		require.Empty(t, w.take())
		w.progress.Bytes++
		w.tick()
		require.Equal(t, []string{"snapshot"}, w.take())
		w.written()
	}
}

func TestAPeerMayWantAnImageOfAllThatIsApplied(t *testing.T) {
	w := newWorking(nil)
	w.part.Receive(2, Want{8})
	require.Equal(t, []string{"snapshot"}, w.take())
}

func TestNoHistoryStaysForAPeerThatHasGotOnWithoutTheImageItWanted(t *testing.T) {
	for report, first := range map[Report]register.Instance{
		{Next: 7, Applied: 7}: 8, {Next: 6, Applied: 7}: 5, {Next: 7, Applied: 1}: 5,
	} {
		w := newWorking(nil)
		w.part.Receive(2, Want{7})
		w.written()
		w.hear(report, 2)
		w.part.Truncate(8)
		require.Equal(t, first, w.part.view().first, report)
	}
}

func TestALongMarkMakesASyncDue(t *testing.T) {
	w := newWorking(nil)
	w.progress.Synced, w.progress.MarkBytes = 5, state.SyncMarkBytes
	w.tick()
	require.Equal(t, []string{"sync"}, w.take())
}

func TestALoanKeepsItsImageUntilTheRestoreAndItsHistoryUntilTheRetainedPart(t *testing.T) {
	w := newWorking(nil)
	first := func() register.Instance { return w.part.view().first }
	w.part.Receive(2, Want{5})
	w.images, w.part.keeping.retained = append(w.images, state.Base{Next: 8}), 6
	w.part.Truncate(8)
	w.hear(Report{Next: 5, Applied: 5}, 2)
	w.tick()
	require.Equal(t, []string{"below 8, except 1", "below 8, except 0"}, w.pruned)
	require.EqualValues(t, 5, first())
	w.hear(Report{Next: 6, Applied: 5}, 2)
	w.tick()
	require.EqualValues(t, 8, first())
	require.Len(t, w.pruned, 2, "nothing more is to be removed")
}

func TestOnlyADurableMachineWithAStateGivesUpAnImageBelowItsHistory(t *testing.T) {
	for _, row := range []struct{ synced, applied, image, below register.Instance }{
		{8, 8, 3, 4}, {0, 8, 3, 3}, {1, 1, 3, 3}, {8, 8, 5, 5}, {8, 8, 0, 0},
	} {
		w := newWorking(nil)
		w.progress.Synced, w.progress.Next, w.images[0].Next = row.synced, row.applied, row.image
		w.tick()
		require.Equal(t, row.below, w.part.keeping.pruned, row)
	}
}

func TestAReportShowsAStateOnlyAfterAnEditAndWithinTheHistory(t *testing.T) {
	edit := tob.Configuration{
		Epoch: 1, Members: []process.ID{1, 2, 3, 4}, Limits: seasons.DefaultOptions().Limits.Agreed(),
	}
	for i, w := range []*working{newWorking(nil), newWorking(edit.Batch())} {
		w.hear(Report{First: 5, Next: 8, Applied: 5}, 2)
		w.hear(Report{First: 5, Next: 8, Applied: 4}, 3)
		require.Equal(t, i == 1, w.part.hasState(2, 8))
		require.False(t, w.part.hasState(3, 8))
	}
}

func TestTheWindowFollowsRetainBytesWithFewSizes(t *testing.T) {
	var w window
	for l := range int64(1000) {
		w.retain(size{register.Instance(l), l}, 100)
		require.LessOrEqual(t, len(w.sizes), sizesKept+1)
	}
	require.LessOrEqual(t, w.retained, register.Instance(999-100))
	require.GreaterOrEqual(t, w.retained, register.Instance(999-100-100/sizesKept))
}

func TestAStartMeasuresTheHistoryThatIsApplied(t *testing.T) {
	w := newWorking(nil)
	history := w.part.tob.History.(*fake.History)
	history.Serve()
	w.part.keeping.window, w.progress.Next = window{}, 7
	w.part.Start(Config{RetainBytes: 3 * state.InstanceBytes, ImageBytes: 100}, w, nil)
	history.Serve()
	require.Equal(t, []size{{5, -2 * state.InstanceBytes}, {6, -state.InstanceBytes}, {7, 0}},
		w.part.keeping.sizes)
}
