package teach_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
	"paxon/teach"
)

func (d *desk) running() (lines []string) {
	for _, line := range d.Algorithm.Lines {
		if line.Running {
			lines = append(lines, line.Text)
		}
	}
	return lines
}

// TestQuorumsMeet shows the safety argument: the crashed process keeps its vote, and the two sets share p2.
func TestQuorumsMeet(t *testing.T) {
	d := open(t, "crash-stop consensus", "cut p1 > p3", "p1 proposes X", "...", "p1 crashes", "p3 proposes Y",
		"now READ to p2", "now ackREAD from p2")
	require.Equal(t, []scene.Quorum{
		{Text: "chose X in round 1", Members: []string{"p1", "p2"}, Value: "X"},
		{Text: "promised round 2", Members: []string{"p2", "p3"}},
	}, d.Stage.Quorums)
	require.True(t, d.Stage.Nodes[0].Down)
	require.Equal(t, scene.Fact{Text: "accepted", Values: []string{"X"}, After: "in 1"},
		d.Stage.Nodes[0].Facts[0])
	require.Equal(t, "promised 1, X@1", d.Cards[0].Copy)
	rows := d.Grids[0].Rows
	require.True(t, rows[0].Note.Final)
	require.Nil(t, rows[1].Note)
	require.Equal(t, scene.Cell{State: "promised", Values: []string{"X"}}, rows[1].Cells[1])
	require.Contains(t, d.running(), "Send WRITE(k, v) to all copies")
}

func TestChosenFollowsTheQuorumRule(t *testing.T) {
	d := open(t, "crash-stop consensus 5", "p1 proposes X", "now READ to p2", "now READ to p3",
		"now ackREAD from p2", "now ackREAD from p3", "now WRITE to p2")
	require.Nil(t, d.Grids[0].Rows[0].Note, "two of five")
	d.orders("now WRITE to p3")
	require.NotNil(t, d.Grids[0].Rows[0].Note, "three of five, although nobody knows")
}

func TestTwoChoicesAreBothDrawn(t *testing.T) {
	d := open(t, "broken/minority consensus", "cut p1 | p2", "p1 proposes X", "p2 proposes Y", "...")
	require.Equal(t, "X", d.Stage.Quorums[0].Value)
	require.Equal(t, "Y", d.Stage.Quorums[1].Value)
}

// TestAValueHasOneName shows that nodes, messages, tables and the record name a value alike. The page gives
// each name a colour.
func TestAValueHasOneName(t *testing.T) {
	for expected, orders := range map[string][]string{
		"X|Y|Z":            {"p1 broadcasts X", "p1 broadcasts Y", "p1 broadcasts Z"},
		"X|a b|abcdefghi…": {"p1 broadcasts X", `p1 broadcasts "a b"`, "p1 broadcasts abcdefghijklm"},
	} {
		d, names := open(t, "paxos all", append([]string{"all elect p1"}, orders...)...), map[string]bool{}
		note := func(values ...string) {
			for _, value := range values {
				names[value] = true
			}
		}
		for d.try(teach.Request{Op: "wave"}).Notice == "" {
			for _, node := range d.Stage.Nodes {
				for _, fact := range node.Facts {
					note(fact.Values...)
				}
			}
			for _, m := range d.Stage.Messages {
				note(m.Values...)
			}
			for _, m := range d.Record.Marks {
				if m.Kind != "fsync" {
					note(m.Value)
				}
			}
		}
		require.Equal(t, expected, strings.Join(slices.Sorted(maps.Keys(names)), "|"))
	}
}

// TestAVoteNamesTheWholeBatch gives a batch that is longer than a label.
func TestAVoteNamesTheWholeBatch(t *testing.T) {
	d := open(t, "byzantine all",
		"p1 broadcasts X", "p1 broadcasts abcdefghi", "p1 broadcasts rstuvwxyz", "...")
	require.Equal(t, []string{"X", "abcdefghi", "rstuvwxyz"}, d.Values)
}

// TestASetKeepsItsValue gives a value that the textbook's words would replace.
func TestASetKeepsItsValue(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes copy", "...")
	d.do("words", "lamport")
	require.Equal(t, "chose copy in ballot 1", d.Stage.Quorums[0].Text)
}

// TestAPromiseStandsOverItsValue shows that the table does not call a disk empty that holds a value.
func TestAPromiseStandsOverItsValue(t *testing.T) {
	d := open(t, "summer consensus", "p1 proposes X", "...", "p2 proposes Y in round 2")
	for len(d.Grids[0].Rows) == 1 {
		d.orders(">")
	}
	require.Equal(t, scene.Cell{State: "promised", Values: []string{"X"}}, d.Grids[0].Rows[1].Cells[0])
}

// TestARoundWithTwoValues follows a broken proposer that writes in its first round again, after a crash.
func TestARoundWithTwoValues(t *testing.T) {
	d := open(t, "broken/first-round-again all", "all elect p1", "p1 broadcasts X", "lose WRITE to p2",
		"lose WRITE to p3", "p1 crashes", "p1 recovers", "p1 broadcasts Y")
	for len(d.Grids) == 0 || d.Grids[0].Rows[0].Cells[1].State != "accepted" {
		d.orders(">")
	}
	require.Equal(t, []string{"Y"}, d.Grids[0].Rows[0].Cells[1].Values)
	ack := slices.IndexFunc(d.Stage.Messages, func(m scene.Message) bool { return m.From == "p2" })
	require.Equal(t, []string{"Y"}, d.Stage.Messages[ack].Values)
}

// TestWaves shows that each wave and each column of the record is one message delay.
func TestWaves(t *testing.T) {
	for _, name := range []string{"crash-stop", "paxos"} {
		d := open(t, name+" consensus", "p1 proposes X")
		for _, expected := range []string{"ackREAD 1: nothing", "WRITE 1", "ackWRITE 1"} {
			d.do("wave", "")
			require.Len(t, d.Stage.Messages, 2, name)
			require.Equal(t, expected, d.Stage.Messages[1].Text, name)
		}
		require.Equal(t, []string{"X"}, d.Stage.Messages[0].Values, "that of its round")
		lost := d.Stage.Messages[0].Key
		d.orders("lose " + lost)
		require.Equal(t, []string{lost}, d.Stage.Lost)
		d.do("wave", "")
		var columns []string
		for _, delay := range d.Record.Delays {
			columns = append(columns, fmt.Sprint(delay.Number, " ", delay.Text))
		}
		require.Equal(t, []string{"1 READ", "2 ackREAD", "3 WRITE", "4 ackWRITE"}, columns, name)
		require.Contains(t, d.Record.Marks, teach.Mark{X: 4, Lane: 1, Kind: "decision", Value: "X"})
	}
}

func TestTextbookWordsAreWhole(t *testing.T) {
	d := open(t, "crash-stop consensus", "p1 proposes X", "now READ to p2", "now ackREAD")
	d.do("words", "lamport")
	require.Equal(t,
		"p1 receives Promise 1 with no value from p2, finds no accepted value and sends Accept 1: X.",
		d.Sentence)
	d.orders("...", "p2 proposes Y", "now READ to p3", "now ackREAD from p3")
	require.Contains(t, d.Sentence, "Promise 2: X of ballot 1 from p3, adopts X")
}

func TestGoals(t *testing.T) {
	story := teach.Story{
		Name:  "s",
		Steps: []teach.Step{{Text: "?", Orders: []string{"open paxos consensus", "p1 proposes X"}}},
		Task: teach.Task{
			Goals:    []string{"p1 decides X", "never p2 receives"},
			Aims:     []string{"X wins", "p2 hears nothing"},
			Solution: []string{"p2 crashes", "until p1 decides"}, How: "Crash a copy.",
		},
	}
	d := load(t, "story=s&step=2", teach.Content{Stories: []teach.Story{story}})
	states := func() string { return d.Story.Goals[0].State + " " + d.Story.Goals[1].State }
	require.Equal(t, "open open", states())
	d.orders("lose READ to p2", "...")
	require.Equal(t, "met spoiled", states())
	require.Equal(t, "Spoiled: p2 receives WRITE 1: X from p1.", d.Story.Goals[1].Why)
	d.ask(teach.Request{Op: "seek", Number: d.Story.Goals[1].Event - 1})
	require.Equal(t, "open open", states())
	d.do("again", "")
	require.Equal(t, []string{"the story", "your attempt"}, d.Branches)

	d.do("solve", "")
	d.do("replay", "")
	require.Equal(t, "Crash a copy.", d.Story.How)
	require.Equal(t, "open open", states())
	for d.Left > 0 {
		d.do("wave", "")
	}
	require.Equal(t, "met met", states())
}

func TestLongRequestPauses(t *testing.T) {
	const link = "run=paxos&level=all&events=4000&at=4000"
	d := open(t, "paxos all")
	reply := d.try(teach.Request{Op: "visit", Text: link, Sliced: true})
	require.Equal(t, reply.Busy, d.try(teach.Request{Op: "next"}).Busy, "other requests do nothing meanwhile")
	pauses := 0
	for ; reply.Busy != nil; pauses++ {
		reply = d.do("resume", "")
	}
	require.Greater(t, pauses, 7)
	require.Equal(t, load(t, link, teach.Content{}).View, d.View)

	d.try(teach.Request{Op: "visit", Text: link, Sliced: true})
	d.do("resume", "")
	require.Equal(t, "stopped at event 500", d.try(teach.Request{Op: "stop"}).Notice)
}

func TestCompositionsHaveGroups(t *testing.T) {
	reply := new(teach.Desk).Handle(teach.Request{Op: "load"})
	require.Len(t, reply.Compositions, len(reply.Variants))
	for n, c := range reply.Compositions {
		require.Equal(t, reply.Variants[n], c.Name)
		broken := strings.HasPrefix(c.Name, "broken/") ||
			strings.HasPrefix(c.Name, "caspaxos") && strings.Contains(c.Name, "/")
		require.Equal(t, broken, strings.HasPrefix(c.Group, "Broken: "))
		require.NotEmpty(t, c.Text, c.Name)
	}
}
