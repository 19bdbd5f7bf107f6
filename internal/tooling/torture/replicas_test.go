package torture

import (
	"context"
	"encoding/json"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/history/journals"
	"paxon/internal/journal"
	"paxon/machine"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// oneJournal answers for all processes from one journal, without sessions. Its flaw changes each reply.
type oneJournal struct {
	mu   sync.Mutex
	now  journal.Reply
	flaw func(kind journals.Kind, reply *journal.Reply)
}

func (j *oneJournal) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	kind := journals.Kind(path.Base(r.URL.Path))
	command, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if kind == journals.Do || kind == journal.InTerm {
		value, _, _ := strings.Cut(string(command), " ")
		e := journals.Entry{At: tob.Position{Instance: j.now.At.Instance + 1}, Value: value}
		if kind == journal.InTerm {
			e.Term = 1
		}
		j.now.Entries, j.now.State, j.now.At = append(j.now.Entries, e), j.now.State.Append(e), e.At
	}
	reply := j.now
	reply.Status.Time, reply.Job.Term = time.Now(), 1
	if reply.Outcome = journals.Done; kind != journal.Whole {
		reply.Entries = nil
	}
	j.flaw(kind, &reply)
	_ = json.NewEncoder(w).Encode(reply)
}

// flawed is a round without a phase of faults, in which the replies of one kind are changed.
func flawed(t *testing.T, kind journals.Kind, flaw func(*journal.Reply)) Config {
	t.Helper()
	f, dir := newFake(t), t.TempDir()
	j := &oneJournal{flaw: func(k journals.Kind, reply *journal.Reply) {
		if k == kind {
			flaw(reply)
		}
	}}
	f.front = func(http.Handler) http.Handler { return j }
	config := f.config()
	config.Duration, config.Files = time.Nanosecond, func(process.ID) Files { return Files{Storage: dir} }
	return config
}

func TestMachineJudges(t *testing.T) {
	for want, config := range map[string]Config{
		"SM1 Same":         flawed(t, journals.View, func(r *journal.Reply) { r.State.Sum++ }),
		"SM2 Once":         flawed(t, journal.Whole, func(r *journal.Reply) { r.Entries[1] = r.Entries[0] }),
		"a fault explains": flawed(t, journals.Do, func(r *journal.Reply) { r.Wrong = true }),
		"SM3":              flawed(t, journals.Read, func(r *journal.Reply) { r.State = journals.State{} }),
		"SM4 Image": flawed(t, journals.View, func(r *journal.Reply) {
			r.State.Sum, r.Restored = 0, true
		}),
		"SM6 Fenced": flawed(t, journals.View, func(r *journal.Reply) { r.Job.Began++ }),
		"Near time": flawed(t, journals.View, func(r *journal.Reply) {
			r.Status.Time = r.Status.Time.Add(time.Hour)
		}),
	} {
		_, err := MachineRound(t.Context(), config)
		require.ErrorContains(t, err, want)
	}
}

func TestMachineSilent(t *testing.T) {
	config := flawed(t, journals.Do, func(r *journal.Reply) { r.Outcome = journals.Unknown })
	config.Settle = time.Nanosecond
	_, err := MachineRound(t.Context(), config)
	require.ErrorContains(t, err, "p1 had not answered a call of do")
}

func TestTheTermTheVersionAndTheTimeMustSettle(t *testing.T) {
	jobless := flawed(t, journal.InTerm, func(r *journal.Reply) { r.Outcome = journals.Unknown })
	timeless := flawed(t, journals.View, func(r *journal.Reply) { r.Status.Time = time.Time{} })
	for _, c := range []struct {
		config   Config
		upgrades uint32
		want     string
	}{
		{jobless, 0, "SM8 Working"},
		{timeless, 0, "the agreed time was 0001.*SM7 Agreed"},
		{flawed(t, "", nil), 1, "all processes had 2.*SM7 Agreed"},
	} {
		c.config.Settle, c.config.Patience = time.Nanosecond, time.Minute
		r := &replicas{
			round: newRound(c.config), statuses: map[*session]machine.Status{}, http: &http.Client{},
		}
		r.operator.upgrades = c.upgrades
		require.Regexp(t, c.want, r.run(t.Context(), r))
	}
}

// storing is a round without faults whose replicas keep so many bytes after each number of commands.
func storing(t *testing.T, bytes func(commands int64) int64) Config {
	t.Helper()
	var log string
	config := flawed(t, journals.Do, func(r *journal.Reply) {
		if err := os.Truncate(log, bytes(int64(r.State.Length))); err != nil {
			t.Error(err)
		}
	})
	config.Settle, config.Patience = time.Nanosecond, time.Minute
	log = filepath.Join(config.Files(1).Storage, "log")
	require.NoError(t, os.WriteFile(log, nil, 0o644))
	return config
}

func TestALogWithoutABoundBreaksSM5(t *testing.T) {
	config := storing(t, func(commands int64) int64 { return commands * largePayload })
	_, err := MachineRound(t.Context(), config)
	require.ErrorContains(t, err, "SM5 Alone")
}

// Raft keeps such batches, for followers that lag.
func TestBatchesBelowTheCheckpointKeepSM5(t *testing.T) {
	kept := int64(seasons.DefaultOptions().Limits.Ahead)
	bounded := func(commands int64) int64 { return storageBytes + min(commands, kept)*largePayload }
	config := storing(t, bounded)
	report, err := MachineRound(t.Context(), config)
	require.NoError(t, err)
	require.Equal(t, 1, report.Events.Absences)
}

// TestOneSpoiled wants no second loss of state before the first replica has answered a new read.
func TestOneSpoiled(t *testing.T) {
	r := &replicas{round: newRound(Config{Variant: seasons.Paxos()}), keepers: []*member{{id: 1}, {id: 2}}}
	spoils := func(m *member) bool { return r.spoil(m, func() error { return io.EOF }) != nil }
	read := func(p process.ID, call int64) {
		r.record(nil, journals.Operation{Kind: journals.Read, Process: p, Call: call}, journal.Reply{})
	}
	require.True(t, spoils(r.keepers[0]))
	read(1, 0)
	read(2, r.recorder.now()+1)
	require.False(t, spoils(r.keepers[1]))
	read(1, r.recorder.now()+1)
	require.True(t, spoils(r.keepers[1]))
}

// With auxiliaries a state may be lost too, but only if another replica answers a read.
func TestAMainProcessIsSpoiled(t *testing.T) {
	v, err := catalog.ByName("cheap+fall+spring")
	require.NoError(t, err)
	r := &replicas{round: newRound(Config{Variant: v}), keepers: []*member{{id: 1}, {id: 3}}}
	require.ErrorIs(t, r.spoil(r.keepers[0], func() error { return io.EOF }), io.EOF)
	require.False(t, r.copied(r.keepers[0]), "p3 does not run")
}

// A spare that was never added is no second replica.
func TestTheOnlyReplicaKeepsItsState(t *testing.T) {
	config := flawed(t, "", nil)
	config.Processes, config.Spares = 1, 2
	images := config.Files(1).images()
	require.NoError(t, os.Mkdir(images, 0o755))
	r := &replicas{round: newRound(config)}
	r.work = r
	defer r.close()
	require.NoError(t, r.startAll(t.Context(), func(error) {}))
	r.clients()
	require.NoError(t, r.hit(t.Context(), t.Context(), r.members[0], fault{kind: Empty}))
	require.DirExists(t, images)
	require.Equal(t, map[Kind]int{Restart: 1}, r.faults)
}

func TestMachineFiles(t *testing.T) {
	f, random := Files{Storage: t.TempDir()}, rand.New(rand.NewPCG(1, 0))
	image, promises := filepath.Join(f.images(), "1-1.image"), filepath.Join(f.Storage, "log")
	require.NoError(t, os.WriteFile(promises, []byte("kept"), 0o644))
	require.ErrorIs(t, f.damageImage(random), errNoFiles)
	require.NoError(t, os.Mkdir(f.images(), 0o755))
	require.NoError(t, os.WriteFile(image, []byte("whole"), 0o644))
	require.NoError(t, f.damageImage(random))
	left, _ := os.ReadFile(image) // It may be gone.
	require.NotEqual(t, "whole", string(left))
	require.NoError(t, f.empty(random))
	require.NoDirExists(t, f.images())
	require.FileExists(t, promises)
}

// A move ends an era while commands wait for their answers. The next era must not give their tickets to
// other commands.
func TestACommandKeepsItsTicketInTheNextEra(t *testing.T) {
	var mu sync.Mutex
	var commands []string
	var endEra context.CancelFunc
	f := newFake(t)
	f.front = func(http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			mu.Lock()
			defer mu.Unlock()
			if command, err := io.ReadAll(r.Body); err == nil && r.URL.Query().Get("ticket") != "" {
				commands = append(commands, string(command))
				endEra()
			}
			reply := journal.Reply{
				Ticket:  "the first",
				Outcome: journals.Unknown,
			}
			_ = json.NewEncoder(w).Encode(reply)
		})
	}
	r := &replicas{round: newRound(f.config()), http: &http.Client{}}
	defer r.close()
	require.NoError(t, r.startAll(t.Context(), func(error) {}))
	c := &commander{chooser: newChooser(r.round, 1, r.members), replicas: r}
	for range 2 {
		era, end := context.WithCancel(t.Context())
		mu.Lock()
		endEra = end
		mu.Unlock()
		require.NoError(t, c.run(era))
	}
	mu.Lock()
	defer mu.Unlock()
	require.GreaterOrEqual(t, len(commands), 2)
	require.Len(t, slices.Compact(commands), 1)
}
