package changes_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/brokencaspaxos"
	"paxon/process"
	"paxon/sim"
	"paxon/teach"
	"paxon/teach/internal/changes"
)

// play is a run that a test gives orders, as a story does.
type play struct {
	*teach.Run
	t *testing.T
}

func open(t *testing.T, name string, processes int, orders ...string) play {
	t.Helper()
	u, err := changes.Subject(name)
	part, unknown := brokencaspaxos.ByName(strings.TrimPrefix(name, "caspaxos/"))
	if err != nil && unknown == nil {
		u, err = changes.SubjectOf(changes.Name+"/"+part.Name, part.Over, 0), nil
	}
	require.NoError(t, err)
	library := teach.Library{Subjects: []sim.Subject{u}}
	r, err := library.Open(sim.NewSchedule(u.Variant, sim.LevelRegister, processes))
	require.NoError(t, err)
	p := play{r, t}
	p.do(orders...)
	return p
}

// do carries out orders. One string may have several, with semicolons between them.
func (p play) do(orders ...string) {
	p.t.Helper()
	for order := range strings.SplitSeq(strings.Join(orders, ";"), ";") {
		if order != "" {
			require.NoError(p.t, p.Order(order), order)
		}
	}
}

// verdicts has the detail of each property that has fallen.
func (p play) verdicts() map[string]string {
	all := map[string]string{}
	for _, fallen := range p.Session().Fallen() {
		all[fallen.Property] = fallen.Detail
	}
	return all
}

// shown is the note of a process if it has one, and its facts.
func (p play) shown(id process.ID) (rows []string) {
	note, facts := changes.Cast(p.Session().World(), id)
	if note != "" {
		rows = append(rows, note)
	}
	for _, f := range facts {
		row := f.Text + " " + strings.Join(f.Values, " ") + " " + f.After
		rows = append(rows, strings.Join(strings.Fields(row), " "))
	}
	return rows
}

// The beginnings of some runs.
const (
	// p2 builds on an attempt of p1, and then refuses it.
	builtOn = "p1 appends X; until p1 sends WRITE X; hold all WRITE from p1; p2 appends Y; lose READ to p3;" +
		"until p2 answers X Y; now WRITE X from p1 to p2"
	// An accept of X is held while the key is deleted and collected. Its prepare has arrived.
	outlived = "p1 sets X; until p1 sends WRITE X; hold WRITE to p3; until p1 answers X; p2 deletes;" +
		"until p2 answers nothing; p2 collects; until p2 receives REMOVED from p3"
	// p2 keeps a tombstone that the others have removed, and p1 sets Y without p2.
	leftOver = "p1 sets X; until p1 answers X; p3 deletes; until p3 answers nothing; p3 collects;" +
		"until p3 sends REMOVE; hold REMOVE to p2; until p3 receives REMOVED from p1; cut p1 | p2;" +
		"p1 sets Y; until p1 answers Y"
)
