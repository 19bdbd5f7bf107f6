package virtual

import (
	"fmt"
	"math"
	"runtime"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/tooling/grid"
	"paxon/seasons/catalog"
	"paxon/tob"
)

const (
	thin   = 20 * bandwidth.Mbit
	medium = 100 * bandwidth.Mbit
	wide   = bandwidth.Gbit
)

// some is all values with the tag hunt, and otherwise the first.
func some[T any](values ...T) []T {
	if all {
		return values
	}
	return values[:1]
}

// table returns one that is printed when the test ends.
func table(t *testing.T, header ...string) *grid.Table {
	t.Helper()
	rows := grid.Verbatim(header...)
	t.Cleanup(func() { _, _ = fmt.Fprintln(t.Output(), rows) })
	return rows
}

// beside measures Paxon, and then etcd/raft.
func beside[R any](t *testing.T, s setting, measure func(*world) R) (ours, theirs R) {
	t.Helper()
	s.open = variant(catalog.Default)
	s.run(t, func(w *world) { ours = measure(w) })
	s.open = etcdRaft
	s.run(t, func(w *world) { theirs = measure(w) })
	return ours, theirs
}

// flow is the payload delivered at all processes, as a share of what the link of a leader allows.
type flow struct {
	share   float64
	changes int64
}

func (f flow) String() string { return fmt.Sprintf("%.3f (%d)", f.share, f.changes) }

// fill submits about so many bytes at the first processes, each of which has 4 MiB or two messages in flight.
func (w *world) fill(rate bandwidth.Rate, senders, size, bytes int) flow {
	w.limit(rate)
	each, before, total := max(4, bytes/size/senders), w.everywhere(), 0
	for p := 1; p <= senders; p++ {
		if w.learns(p) {
			w.closedLoop(p, each, max(2, 4<<20/size), size)
			total += each
		}
	}
	one := rate.Time(size * (w.processes - 1))
	got := func() int64 { return w.everywhere() - before }
	took := w.await(2*one*time.Duration(total), func() bool { return got() == int64(total) })
	return flow{float64(got()) * one.Seconds() / took.Seconds(), w.changes.Load()}
}

func TestFullLinks(t *testing.T) {
	rows := table(t, "link", "processes", "bytes", "Paxon: share (changes of leader)", "etcd/raft")
	for _, rate := range some(medium, thin, wide) {
		for _, n := range some(3, 5) {
			for _, size := range some(1<<20, 128, 4<<10, 64<<10, 8<<20) {
				t.Run(fmt.Sprint(int(rate/bandwidth.Mbit), "Mbit,", n, ",", size), func(t *testing.T) {
					ours, theirs := beside(t, setting{processes: n}, func(w *world) flow {
						return w.fill(rate, 1, size, max(16<<20, int(rate.Bytes()/2)))
					})
					rows.Add(rate, n, size, ours, theirs)
					// Each system frames a message with over 10 bytes, so none reaches 0.95 with 128.
					assert.GreaterOrEqual(t, ours.share, min(0.95, theirs.share))
					assert.Zero(t, ours.changes)
				})
			}
		}
	}
}

// Each of five processes that delivers has load. A bound is a multiple of what the link of a leader allows.
func TestSeasons(t *testing.T) {
	rows := table(t, "link", "bytes", "system", "bound", "share (changes of leader)")
	type row struct {
		name  string
		bound float64
	}
	systems := []row{{"mencius", 5}, {"cheap+fall+spring", 2}}
	if all {
		systems = append(systems, row{"fall+spring", 1}, row{"thrifty+fall+spring", 1},
			row{"hash+fall+spring", 1}, row{"coded=3+fall+spring", 0.75}, row{"raft", 1})
	}
	for _, rate := range some(medium, wide) {
		for _, size := range some(1<<20, 1<<10) {
			for _, r := range systems {
				t.Run(fmt.Sprint(int(rate/bandwidth.Mbit), "Mbit,", size, ",", r.name), func(t *testing.T) {
					s := setting{open: variant(r.name), processes: most}
					if r.name == "raft" {
						s.open = etcdRaft
					}
					s.run(t, func(w *world) {
						got := w.fill(rate, most, size, int(r.bound*slices.Max(some(4e6, 16e6))))
						rows.Add(rate, size, r.name, r.bound, got)
						assert.GreaterOrEqual(t, got.share, 0.8*r.bound)
					})
				})
			}
		}
	}
}

// recovery is how long a follower takes to catch up, and its bytes received over those that it delivers.
type recovery struct {
	took  time.Duration
	bytes float64
}

func (r recovery) String() string { return fmt.Sprintf("%.2f s, %.2f", r.took.Seconds(), r.bytes) }

// catchUp starts p3 again. It has caught up once it has what the leader had two round trips earlier.
func (w *world) catchUp(size int) recovery {
	_, received := w.links.Carried(3)
	had := w.delivered[3].Load()
	w.start(3)
	var counts []int64 // Of the leader, for each millisecond.
	lag := 2*int(w.roundTrip.Milliseconds()) + 10
	took := w.await(30*time.Second, func() bool {
		counts = append(counts, w.delivered[1].Load())
		return w.delivered[3].Load() >= counts[max(0, len(counts)-lag)]
	})
	_, now := w.links.Carried(3)
	return recovery{took, float64(now-received) / float64(w.delivered[3].Load()-had) / float64(size)}
}

func TestCatchUp(t *testing.T) {
	rows := table(t, "follower", "link", "round trip", "Paxon: time, bytes over those missing", "etcd/raft")
	idle := func(w *world, rate bandwidth.Rate) recovery {
		const count, size = 1000, 64 << 10
		w.stop(3)
		w.closedLoop(1, count, 64, size)
		pass(5 * time.Second)
		require.Greater(w.t, w.delivered[1].Load(), int64(count))
		w.limit(rate)
		return w.catchUp(size)
	}
	loaded := func(w *world, rate bandwidth.Rate) recovery {
		const size = 4 << 10
		w.links.Limit(3, rate, rate)
		w.openLoop(1, rate.Bytes()/2/size, size)
		pass(time.Second)
		w.stop(3)
		pass(2 * time.Second)
		return w.catchUp(size)
	}
	type row struct {
		name      string
		measure   func(*world, bandwidth.Rate) recovery
		rate      bandwidth.Rate
		roundTrip time.Duration
	}
	for _, r := range some(
		row{"half-loaded", loaded, thin, nearby}, row{"half-loaded", loaded, medium, nearby},
		row{"half-loaded", loaded, medium, 25 * time.Millisecond},
		row{"idle", idle, medium, nearby}, row{"idle", idle, wide, nearby},
		row{"idle", idle, wide, 100 * time.Millisecond},
	) {
		t.Run(fmt.Sprint(r.name, ",", int(r.rate/bandwidth.Mbit), "Mbit,", r.roundTrip), func(t *testing.T) {
			ours, theirs := beside(t, setting{roundTrip: r.roundTrip}, func(w *world) recovery {
				return r.measure(w, r.rate)
			})
			rows.Add(r.name, r.rate, r.roundTrip, ours, theirs)
			// Only Paxon's connections begin with greetings here, which take up to four round trips.
			assert.LessOrEqual(t, ours.took.Seconds(), 1.2*theirs.took.Seconds()+r.roundTrip.Seconds())
			assert.LessOrEqual(t, ours.bytes, 1.15)
		})
	}
}

func TestLongRoundTrips(t *testing.T) {
	rows := table(t, "round trip", "Paxon: p50, p99 in round trips", "etcd/raft")
	for _, trip := range some(25*time.Millisecond, 100*time.Millisecond) {
		t.Run(trip.String(), func(t *testing.T) {
			ours, theirs := beside(t, setting{roundTrip: trip}, func(w *world) [2]float64 {
				latencies := w.openLoop(1, 20_000, 128)
				pass(20 * trip)
				latencies()
				pass(20 * trip)
				l := latencies()
				require.InEpsilon(w.t, 20_000*20*trip.Seconds(), len(l), 0.1)
				p50, p99 := l[len(l)/2], l[len(l)*99/100]
				return [2]float64{p50.Seconds() / trip.Seconds(), p99.Seconds() / trip.Seconds()}
			})
			rows.Add(trip, fmt.Sprintf("%.3f", ours), fmt.Sprintf("%.3f", theirs))
			assert.LessOrEqual(t, ours[0], 1.05)
			assert.LessOrEqual(t, ours[1], 1.15)
		})
	}
}

func TestLeaderStays(t *testing.T) {
	length := slices.Max(some(6*time.Second, 10*time.Minute))
	rows := table(t, "for "+length.String(), "Paxon: changes of leader", "etcd/raft")
	measure := func(name string, s setting, load func(*world)) {
		t.Run(name, func(t *testing.T) {
			ours, theirs := beside(t, s, func(w *world) int64 {
				load(w)
				pass(length)
				require.Greater(w.t, float64(w.everywhere()), 100*length.Seconds())
				return w.changes.Load()
			})
			rows.Add(name, ours, theirs)
			assert.Zero(t, ours)
		})
	}
	measure("full links of 20 Mbit", setting{}, func(w *world) {
		w.limit(thin)
		w.closedLoop(1, math.MaxInt, 1024, 4<<10)
	})
	measure("an fsync of 20 ms in 5 s", setting{stall: 20 * time.Millisecond}, func(w *world) {
		for p := 1; p <= w.processes; p++ {
			w.openLoop(p, 70, 128)
		}
	})
}

// Each silent client has sent one message. The processor time is real and that of all three processes, so the
// test only prints it. Many clients make checkpoints rarer, so the first load must create more log files.
func TestSilentClients(t *testing.T) {
	used := func() time.Duration {
		var u syscall.Rusage
		runtime.GC()
		require.NoError(t, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	rows := table(t, "silent clients", "processor time for a message, while the log grows", "afterwards")
	count, rounds := 1<<12, []int{100}
	if all {
		count, rounds = 1<<20, slices.Repeat([]int{0, 65_000}, 5)
	}
	for _, clients := range rounds {
		setting{open: variant(catalog.Default)}.run(t, func(w *world) {
			leader := w.system.(*paxon).nodes[1]
			for range clients {
				client, err := leader.NewClient(w.ctx)
				require.NoError(w.t, err)
				m := tob.Broadcast{Client: client, Sequence: 1}
				require.NoError(w.t, leader.Submit(w.ctx, m, func(tob.Outcome) {}))
			}
			pass(time.Second)
			load := func(want int64) time.Duration {
				before := used()
				w.closedLoop(1, count, 1024, 128)
				w.await(time.Minute, func() bool { return w.everywhere() == want })
				require.Equal(w.t, want, w.everywhere())
				return (used() - before) / time.Duration(count)
			}
			rows.Add(clients, load(int64(first+clients+count)), load(int64(first+clients+2*count)))
		})
	}
}
