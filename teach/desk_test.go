package teach_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/sim"
	"paxon/sim/replay"
	"paxon/teach"
)

// desk is a teach.Desk whose requests must succeed, with its last view.
type desk struct {
	*teach.View
	t    *testing.T
	desk teach.Desk
}

func load(t *testing.T, fragment string, content teach.Content) *desk {
	t.Helper()
	d := &desk{t: t}
	d.ask(teach.Request{Op: "load", Text: fragment, Content: &content})
	return d
}

// open begins a run and does some orders. "..." steps as far as the run goes, and ">" by one column.
func open(t *testing.T, run string, orders ...string) *desk {
	t.Helper()
	d := load(t, "", teach.Content{})
	d.do("open", run)
	d.orders(orders...)
	return d
}

func (d *desk) try(q teach.Request) teach.Reply {
	reply := d.desk.Handle(q)
	if reply.View != nil {
		d.View = reply.View
	}
	return reply
}

func (d *desk) ask(q teach.Request) teach.Reply {
	d.t.Helper()
	reply := d.try(q)
	require.Empty(d.t, reply.Notice, "%s %s", q.Op, q.Text)
	return reply
}

func (d *desk) do(op, text string) teach.Reply {
	d.t.Helper()
	return d.ask(teach.Request{Op: op, Text: text})
}

func (d *desk) orders(orders ...string) {
	d.t.Helper()
	for _, order := range orders {
		switch order {
		case "...":
			for d.try(teach.Request{Op: "next"}).Notice == "" {
				require.Less(d.t, d.Event, 20_000, "the run comes to rest")
			}
		case ">":
			d.do("next", "")
		default:
			d.do("order", order)
		}
	}
}

// click is a request that the page offers in a view.
func click(random *rand.Rand, v *teach.View) teach.Request {
	p, q := 1+random.IntN(v.Processes), 1+random.IntN(v.Processes)
	orders := []string{
		fmt.Sprintf("p%d crashes keeping %d", p, random.IntN(2)), fmt.Sprintf("p%d recovers", p),
		fmt.Sprintf("p%d elects p%d", p, q), fmt.Sprintf("cut p%d > p%d", p, q), "mend",
		fmt.Sprintf("client 1 broadcasts %s at p%d", v.Value, p), fmt.Sprintf("p%d reads", p),
	}
	if v.Lies {
		orders = append(orders, fmt.Sprintf("p%d tells p%d %s", p, q, v.Value))
	}
	for _, c := range v.Calls {
		orders = append(orders, fmt.Sprintf("p%d %ss %s", p, c.Name, v.Value),
			fmt.Sprintf("p%d %ss X", q, c.Name))
	}
	for _, c := range v.Coming {
		if len(c.Can) > 0 {
			orders = append(orders, c.Can[random.IntN(len(c.Can))]+" "+c.Key+" after "+v.Coming[0].Key)
		}
	}
	switch n := random.IntN(40); {
	case n < 19:
		return teach.Request{Op: "order", Text: orders[random.IntN(len(orders))]}
	case n < 31:
		return teach.Request{Op: "next"}
	default:
		return []teach.Request{
			{Op: "back"},
			{Op: "back"},
			{Op: "onward"},
			{Op: "order", Text: "heal"},
			{Op: "seek", Number: random.IntN(v.Seen + 9)},
			{Op: "branch", Number: random.IntN(len(v.Branches))},
			{Op: "unfold", Number: random.IntN(2)},
			{Op: "explain", Text: "arrow 1"},
			{Op: "explain", Text: v.Cards[random.IntN(len(v.Cards))].Name},
		}[n-31]
	}
}

func TestBackUndoesNext(t *testing.T) {
	d := open(t, "fall+spring all", "p2 broadcasts m")
	var views []teach.View
	for ok := true; ok; ok = d.try(teach.Request{Op: "next"}).Notice == "" {
		views = append(views, *d.View)
	}
	require.Regexp(t, `^p[23] receives DECISION from p1 and delivers m\.$`, d.Sentence)
	columns := d.Picture.Columns
	for n := len(views) - 1; n >= 0; n-- {
		views[n].Seen = d.Seen
		require.Equal(t, views[n], *d.View)
		require.Equal(t, columns[:n+1], d.Picture.Columns, "no column moves")
		d.do("back", "")
	}
	require.Zero(t, d.Event)
}

func TestActingInThePastForks(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes X", "p1 crashes", "...")
	end := d.Seen
	d.ask(teach.Request{Op: "seek", Number: 2})
	require.Equal(t, "p1 crashes", d.Coming[len(d.Coming)-1].Text)
	d.orders("p3 crashes", "...")
	require.Equal(t, []string{"your run", "what if p3 crashes"}, d.Branches)
	require.Contains(t, d.Sentence, "decides X", "the crash of p1 belongs to the other branch")
	d.do("branch", "")
	d.orders("...")
	require.Equal(t, end, d.Event)
	require.True(t, d.Cards[0].Down)
}

func TestHealSettlesWhatIsOwed(t *testing.T) {
	standing := func(d *desk) sim.Standing {
		for _, p := range d.Properties {
			if p.Name == sim.Agreement {
				return p.Standing
			}
		}
		return ""
	}
	for variant, end := range map[string]sim.Standing{
		"paxos":                       sim.Holds,
		"broken/last-decision-missed": sim.Fallen,
	} {
		d := open(t, variant+" all", "all elect p1", "p1 broadcasts m")
		d.do("onward", "")
		d.orders("lose DECISION to p3")
		require.Equal(t, sim.Waits, standing(d))
		d.orders("heal", "...")
		require.Equal(t, end, standing(d), variant)
	}
}

func TestFindItForMe(t *testing.T) {
	d := open(t, "broken/ack-before-force consensus")
	d.do("adopt", d.do("hunt", d.do("link", "").Link).Link)
	require.Equal(t, sim.ConsensusAgreement, d.Fall.Name)
	require.Contains(t, d.Fall.Reason, "was on disk, and restarted without it")
	require.Len(t, d.Fall.Moments, 3)

	files := d.do("export", "test").Files
	require.Contains(t, files[1].Text, `replay.Falls(t, "schedule.json")`)
	schedule := filepath.Join(t.TempDir(), files[0].Name)
	require.NoError(t, os.WriteFile(schedule, []byte(files[0].Text), 0o644))
	replay.Falls(t, schedule)

	found := d.do("link", "").Link
	d.orders("p1 crashes")
	d.do("adopt", d.do("shorten", d.do("link", "").Link).Link)
	require.Equal(t, found, d.do("link", "").Link)

	d.ask(teach.Request{Op: "seek", Number: d.Fall.Moments[1].Event})
	require.Contains(t, d.Sentence, "crashes")
	require.Equal(t, sim.Holds, d.Properties[0].Standing)
	require.NotNil(t, d.Fall, "the reason stays in sight")
}

// TestRecordedCounterexample opens the schedule of a violation's folder.
func TestRecordedCounterexample(t *testing.T) {
	file, err := os.ReadFile("testdata/counterexample.json")
	require.NoError(t, err)
	d := open(t, "paxos all")
	d.do("import", string(file))
	link := d.do("link", "").Link
	require.Equal(t, 6, strings.Count(link, ";"), "seven interventions")
	require.LessOrEqual(t, len(link), 450)
	require.Equal(t, sim.ConsensusAgreement, load(t, link, teach.Content{}).Fall.Name)
}

func TestMistakes(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes X")
	link, before := d.do("link", "").Link, d.View
	for _, c := range [][3]string{
		{"order", "p1 sings", "P proposes VALUE in round N"},
		{"order", "lose WRITE", "expected one of: READ 1.p1.1 from p1 to p2;"},
		{"order", "cut p1 | p4", "expected processes up to p3"},
		{"order", "disk 1 fails", "disk 1: expected"},
		{"order", "p2 proposes " + strings.Repeat("x", 65), "65 bytes: expected at most 64"},
		{"open", "zab all", `unknown variant "zab"`},
		{"open", "paxos top", `level "top"`},
		{"open", "paxos all 10", "expected at most 9"},
		{"visit", "run=paxos&level=all&n=x", `"x": expected a number; copy the whole link again`},
		{"visit", "run=paxos&lev", `"lev": expected a key`},
		{"visit", "run=%z", "two hexadecimal digits"},
		{"visit", "story=none", `no story "none"`},
		{"import", "{}", `expected "paxon schedule"`},
		{"shorten", link, "does not fail"},
		{"solve", "", "there is no task"},
	} {
		require.Contains(t, d.try(teach.Request{Op: c[0], Text: c[1]}).Notice, c[2])
		require.Equal(t, before, d.View)
	}
	changed := teach.Request{Op: "visit", Text: strings.Replace(link, "vX", "vY", 1)}
	require.Contains(t, d.try(changed).Notice, "differs from the one that was shared")
}

// FuzzLink shows that no link and no order does harm, and that a link is read as it was written.
func FuzzLink(f *testing.F) {
	f.Add("run=paxos&level=consensus&events=9&do=call,r1,p1,mpropose,k1,vX%20%C3%A4;crash,r2,p3&at=7",
		"p3 recovers")
	f.Add("run=summer&disks=3&faults=9ms&do=cut,f2ms,l1-2:2-1;broadcast,p1,va,wb:c;vanish,r1,d1&at=40",
		"hold p1's")
	f.Add("run=fall&level=all&do=elect,r1,b2;move,r1,mbeat,b1,o3;heal,r1&at=9",
		`client 1 broadcasts "a b" at p2`)
	f.Add("https://example.org/%23story=a&amp;step=2&at=3&utm_source=x).", "p3 crashes")
	f.Add("story%3Da%26step%3D3%26run%3Dcrash-stop%26level%3Dconsensus%26events%3D9%26\n> do%3Dcall%2Cr1"+
		"%2Cp1%2Cmpropose%2Ck1%2CvX%26at%3D9%3E", "p2 crashes")
	f.Fuzz(func(t *testing.T, fragment, order string) {
		link, err := teach.ParseLink(fragment)
		if err != nil {
			return
		}
		link.At, link.Schedule.Events = link.At%200, link.Schedule.Events%200
		// A space in a variant is read as the + that it has been.
		link.Schedule.Variant = strings.ReplaceAll(link.Schedule.Variant, " ", "+")
		if link.Schedule.Valid() == nil {
			again, err := teach.ParseLink(teach.Fragment(link))
			require.NoError(t, err)
			require.Equal(t, teach.Fragment(link), teach.Fragment(again))
		}
		var d teach.Desk
		content := homework()
		loaded := d.Handle(teach.Request{Op: "load", Text: teach.Fragment(link), Content: &content})
		require.NotNil(t, loaded.View)
		require.NotNil(t, d.Handle(teach.Request{Op: "order", Text: order}).View)
	})
}

func TestFreePlayBeginsWithOneLeader(t *testing.T) {
	linked := load(t, "run=multi&level=all&n=5", teach.Content{})
	for _, d := range []*desk{open(t, "paxos all"), linked} {
		d.orders("p1 broadcasts X", "...")
		require.NotEmpty(t, d.Record.Hops)
		require.LessOrEqual(t, len(d.Record.Delays), 5, d.Record.Delays)
	}
}
