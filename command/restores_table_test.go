package command_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv/host"
	"paxon/node"
	"paxon/node/storage"
)

// The files restores_*_test.go hold each kind of program to one rule: a backup restores all acknowledged
// data, or is refused with a reason. The tests of restores_manual_long_test.go take backups by the steps of
// docs/recovery.md. This command goes through the table:
//
//	go test -tags long -run EachBackupRestores ./command -v

// table has a row for each of programs, and a column for each of ways. A cell is "yes" if the backup restores
// all acknowledged data. Any other cell names one of refusals.
const table = `
program               regular  stale    restarted  dir      salvage  bare
broadcast             yes      yes      yes        yes      yes      yes
bounded               yes      yes      yes        yes      yes      yes
follower              yes      yes      yes        salvage  yes      handler
follower-by-api.New   handler  handler  handler    salvage  yes      handler
follower-untruncated  yes      yes      yes        yes      yes      yes
half-at-follower      yes      yes      yes        salvage  yes      handler
half-at-unconverted   yes      yes      yes        yes      yes      yes
replica               yes      yes      yes        begin    yes      handler
replica-by-api.New    handler  handler  handler    begin    yes      handler
durable               yes      yes      yes        begin    durable  handler
byzantine             yes      yes      yes        begin    yes      handler
registers             yes      dir      dir        yes      yes      unserved
ordered               yes      dir      dir        yes      yes      unserved
generalized           yes      dir      dir        yes      yes      unserved
`

// refusals has a text that each refusal must contain. Most name the right way.
var refusals = map[string]string{
	"handler":  "api.NewReplica",
	"salvage":  "machine.SalvageBackup",
	"begin":    "Begin on a backup",
	"durable":  "Durable machine",
	"dir":      "stop the process and use --dir",
	"unserved": `404: path "/v1/backup"`,
}

// programs start a cluster. Each backup is taken at p1.
var programs = map[string]func(*testing.T) cluster{
	"broadcast":            program{first: plain, others: plain}.start,
	"bounded":              program{first: plain, others: plain, truncates: true}.start,
	"follower":             program{first: follower, others: follower, truncates: true}.start,
	"follower-by-api.New":  program{first: follower, others: follower, truncates: true, bare: true}.start,
	"follower-untruncated": program{first: follower, others: follower}.start,
	"half-at-follower":     program{first: follower, others: plain, truncates: true}.start,
	"half-at-unconverted":  program{first: plain, others: follower, truncates: true}.start,
	"replica":              program{first: replica, others: replica, truncates: true}.start,
	"replica-by-api.New":   program{first: replica, others: replica, truncates: true, bare: true}.start,
	"durable":              program{first: database, others: database, truncates: true}.start,
	"byzantine":            program{first: replica, others: replica, truncates: true, liars: true}.start,
	"registers":            engine(host.DefaultEngine).start,
	"ordered":              engine(host.OrderedEngine).start,
	"generalized":          generalized.start,
}

// ways take a backup of a cluster into a file.
var ways = map[string]func(t *testing.T, c cluster, file string) error{
	"regular": func(t *testing.T, c cluster, file string) error {
		t.Helper()
		return fetch(t, file, false, c.url())
	},
	"stale": func(t *testing.T, c cluster, file string) error {
		t.Helper()
		c.loseMajority()
		return fetch(t, file, true, c.url())
	},
	// "Begin on a backup" in docs/machines.md has this way for the survivor of a Durable machine.
	"restarted": func(t *testing.T, c cluster, file string) error {
		t.Helper()
		c.loseMajority()
		c.stop()
		c.restart()
		return fetch(t, file, true, c.url())
	},
	"dir": func(t *testing.T, c cluster, file string) error {
		t.Helper()
		c.loseMajority()
		return fromDirectory(t, file, c.stop())
	},
	"salvage": func(t *testing.T, c cluster, file string) error {
		t.Helper()
		c.loseMajority()
		s, err := node.OpenSurvivor(c.crash(), storage.Options{})
		require.NoError(t, err)
		defer s.Close()
		return create(file, func(f *os.File) error { return c.salvage(s, f) })
	},
	"bare": func(_ *testing.T, c cluster, file string) error { return c.bareHistory(file) },
}

// cluster runs a program, and remembers what it has acknowledged.
//
// A test calls fill, and then the methods that one of ways needs. It calls restore if that gives a file.
// The methods join and compare are for the restored cluster.
type cluster interface {
	// fill writes, truncates if the program can, and writes again. Then p1 has each acknowledged write.
	fill()
	// url is the flag --to for p1.
	url() string
	// loseMajority ends all processes but p1.
	loseMajority()
	// stop and crash end p1, and return its directory.
	stop() string
	crash() string
	// restart starts p1 after stop.
	restart()
	// salvage writes the backup of a survivor, by the function of Go that fits the program.
	salvage(s *node.Survivor, f *os.File) error
	// bareHistory asks api.New for a backup, whatever runs above it.
	bareHistory(file string) error
	// restore begins a new cluster, which owes the writes of this one.
	restore(file string) cluster
	// join adds a newcomer, if the members may change.
	join()
	// compare writes once more, and expects all acknowledged writes at each process.
	compare()
}

func TestTheTableIsComplete(t *testing.T) {
	cells := readTable(t)
	for row := range programs {
		for column := range ways {
			require.Contains(t, cells, row+"/"+column)
		}
	}
}

// readTable returns the cells by "row/column". It refuses an unknown row, column or refusal.
func readTable(t *testing.T) map[string]string {
	t.Helper()
	lines := slices.Collect(strings.Lines(strings.TrimSpace(table)))
	columns := strings.Fields(lines[0])[1:]
	cells := map[string]string{}
	for _, line := range lines[1:] {
		words := strings.Fields(line)
		row := words[0]
		require.Contains(t, programs, row)
		require.Len(t, words[1:], len(columns), "the cells of %s", row)
		for i, column := range columns {
			require.Contains(t, ways, column)
			name := fmt.Sprint(row, "/", column)
			require.NotContains(t, cells, name)
			cells[name] = words[1+i]
			if cells[name] != "yes" {
				require.Contains(t, refusals, cells[name])
			}
		}
	}
	return cells
}
